import { useSignal } from "@preact/signals";
import type { ComponentChildren, JSX } from "preact";
import type { ApiError } from "../api/client.ts";
import type { Poller } from "../state/poller.ts";
import { formatDuration } from "./formatters.ts";

/** Screen readers resume here after navigation. */
export function PageTitle({ children }: { children: ComponentChildren }) {
  return (
    <h1 id="title" tabIndex={-1}>
      {children}
    </h1>
  );
}

interface QueryResultProps<T> {
  readonly from: Poller<T>;
  readonly rows?: number;
  readonly children: (data: T) => ComponentChildren;
}

export function QueryResult<T>({ from: { data, error }, rows = 5, children }: QueryResultProps<T>) {
  return (
    <>
      <ErrorNotice error={error.value} />
      {data.value === null
        ? error.value === null && <LoadingPlaceholder rows={rows} />
        : children(data.value)}
    </>
  );
}

export function ErrorNotice({ error }: { error: ApiError | null }) {
  if (error === null) return null;
  return (
    <p class="notice" data-tone={error.status === 403 ? "warn" : "bad"} role="alert">
      {errorHeadline(error)} <span class="muted">{error.message}</span>
    </p>
  );
}

function errorHeadline({ status, retryAfterMs }: ApiError): string {
  if (status === 0) return "This data may be out of date.";
  if (status === 403) return "Your key doesn't have permission to view this.";
  if (status === 429) return `Too many requests. Retrying in ${formatDuration(retryAfterMs ?? 1000)}.`;
  return "Couldn't refresh this data.";
}

export function EmptyState({ title, children }: { title: string; children?: ComponentChildren }) {
  return (
    <div class="empty">
      <p class="empty-title">{title}</p>
      {children !== undefined && <div class="muted">{children}</div>}
    </div>
  );
}

function LoadingPlaceholder({ rows }: { rows: number }) {
  return (
    <div class="loading" role="status" aria-label="Loading">
      {Array.from({ length: rows }, (_, index) => (
        <span key={index} />
      ))}
    </div>
  );
}

export function DetailItem({ name, children }: { name: string; children: ComponentChildren }) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </div>
  );
}

export function useCollapsedRows<T>(
  rows: readonly T[],
  initialCount: number,
  buttonLabel: string,
  buttonClass?: string,
): { shown: readonly T[]; showMoreButton: JSX.Element | null } {
  const isExpanded = useSignal(false);
  if (isExpanded.value || rows.length <= initialCount) return { shown: rows, showMoreButton: null };
  const showMoreButton = (
    <button type="button" class={buttonClass} onClick={() => (isExpanded.value = true)}>
      {buttonLabel}
    </button>
  );
  return { shown: rows.slice(0, initialCount), showMoreButton };
}

interface TableProps {
  readonly class?: string;
  /** For screen readers. */
  readonly caption?: string;
  /** Column titles or header elements. `wide` and `widest` columns only appear in wide windows. */
  readonly columns: readonly (
    | string
    | readonly [title: string, classes?: string, width?: string]
    | JSX.Element
  )[];
  readonly children: ComponentChildren;
}

export function Table({ class: className, caption, columns, children }: TableProps) {
  return (
    <table class={className}>
      {caption !== undefined && <caption class="unseen">{caption}</caption>}
      <thead>
        <tr>
          {columns.map((column) => {
            if (typeof column === "object" && "type" in column) return column;
            const [title, classes, width] = typeof column === "string" ? [column] : column;
            return (
              <th scope="col" class={classes} style={{ width }} key={title}>
                {title}
              </th>
            );
          })}
        </tr>
      </thead>
      <tbody>{children}</tbody>
    </table>
  );
}
