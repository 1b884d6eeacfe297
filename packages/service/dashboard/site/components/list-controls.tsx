import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { pageCursors, setPageCursors, setViewParams, viewParams } from "../state/url-hash-router.ts";

interface ToggleGroupProps<V extends string | number> {
  readonly label: string;
  readonly options: readonly (readonly [string, V])[];
  readonly value: string | number;
  readonly onChoose: (value: V) => void;
}

export function ToggleGroup<V extends string | number>({
  label,
  options,
  value,
  onChoose,
}: ToggleGroupProps<V>) {
  return (
    <fieldset class="choice">
      <legend class="unseen">{label}</legend>
      {options.map(([text, option]) => (
        <button type="button" key={option} aria-pressed={option === value} onClick={() => onChoose(option)}>
          {text}
        </button>
      ))}
    </fieldset>
  );
}

const DEBOUNCE_MS = 250;

interface SearchFieldProps {
  /** The `viewParams` key that this field sets. */
  readonly choice: string;
  readonly label: string;
  readonly maxLength: number;
  readonly placeholder?: string;
}

/**
 * A search field that writes its value to `viewParams` when the user pauses typing. If something else, such as a link,
 * changes the value in `viewParams`, the field updates to match.
 */
export function SearchField({ choice: paramName, label, maxLength, placeholder }: SearchFieldProps) {
  const paramValue = viewParams.value[paramName] ?? "";
  const inputValue = useSignal(paramValue);
  const committedValueRef = useRef(paramValue);
  if (committedValueRef.current !== paramValue) inputValue.value = committedValueRef.current = paramValue;
  useEffect(() => {
    if (inputValue.value === committedValueRef.current) return;
    const timer = setTimeout(() => {
      committedValueRef.current = inputValue.value;
      setViewParams({ [paramName]: inputValue.value });
    }, DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [inputValue.value]);
  return (
    <label>
      <span>{label}</span>
      <input
        type="search"
        name={paramName}
        placeholder={placeholder}
        maxLength={maxLength}
        spellcheck={false}
        autocomplete="off"
        value={inputValue.value}
        onInput={({ currentTarget }) => (inputValue.value = currentTarget.value)}
      />
    </label>
  );
}

interface Pagination {
  /** Undefined on the first page. */
  readonly from: string | undefined;
  readonly before: number;
  goToNextPage(cursor: string): void;
  goToPreviousPage(): void;
}

export function usePagination(): Pagination {
  const setCursors = (nextCursors: readonly string[]) => {
    setPageCursors(nextCursors);
    document.getElementById("title")?.focus();
  };
  return {
    from: pageCursors.value.at(-1),
    before: pageCursors.value.length,
    goToNextPage: (cursor) => setCursors([...pageCursors.value, cursor]),
    goToPreviousPage: () => setCursors(pageCursors.value.slice(0, -1)),
  };
}

interface PagerProps {
  readonly pages: Pagination;
  /** The next page's cursor. Undefined on the last page. */
  readonly cursor: string | undefined;
}

export function Pager({ pages, cursor }: PagerProps) {
  if (cursor === undefined && pages.before === 0) return null;
  return (
    <nav class="pager" aria-label="Pagination">
      <button type="button" disabled={pages.before === 0} onClick={pages.goToPreviousPage}>
        Previous
      </button>
      <button
        type="button"
        disabled={cursor === undefined}
        onClick={() => cursor && pages.goToNextPage(cursor)}
      >
        Next
      </button>
    </nav>
  );
}
