import {
  type ExplainedKey,
  type ForgetResult,
  NOT_FORGOTTEN_MESSAGES,
  type ReadableResult,
} from "@holdfast/sdk/internal";
import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { canReadOnceKey, loadOnceKey } from "../state/load-once-key.ts";
import { usePoller } from "../state/poller.ts";
import type { Session } from "../state/session.ts";
import { route } from "../state/url-hash-router.ts";
import { ClearOnceKeyDialog } from "./clear-once-key-dialog.tsx";
import { useFormSubmit } from "./form-dialog.tsx";
import { formatCount } from "./formatters.ts";
import { OnceKeyHolder } from "./once-key-holder.tsx";
import { type IconSpec, RUN_ICONS, StatusLabel } from "./status-icons.tsx";
import { AbsoluteTime, RelativeTime } from "./time-and-lock-labels.tsx";
import { DetailItem, ErrorNotice } from "./ui-primitives.tsx";
import { ErrorText, MetadataBlock, SafeText } from "./untrusted-text.tsx";

const POLL_OPTIONS = { pollIntervalMs: 15_000, minIntervalMs: 400 };

interface OnceKeyListProps {
  readonly session: Session;
  readonly keys: readonly string[];
  /** Changing this reloads the keys. */
  readonly version?: unknown;
  /** Shown if all keys are free. */
  readonly children?: ComponentChildren;
}

export function OnceKeyList({ session, keys, ...props }: OnceKeyListProps) {
  const readableKeys = keys.filter((key) => canReadOnceKey(session, key));
  // Remount when the keys change, to clear the previous message and dialog.
  return readableKeys.length === 0 ? null : (
    <OnceKeyCards {...props} session={session} keys={readableKeys} key={JSON.stringify(readableKeys)} />
  );
}

function OnceKeyCards({ session, keys, version, children }: OnceKeyListProps) {
  const keyReportsQuery = usePoller([session], POLL_OPTIONS, async () => {
    const results = await Promise.all(keys.map((key) => loadOnceKey(session, key)));
    return results.filter((report) => report !== undefined);
  });
  const loadedVersionRef = useRef(version);
  useEffect(() => {
    if (loadedVersionRef.current !== version) keyReportsQuery.poke();
    loadedVersionRef.current = version;
  }, [version]);
  const keyToClear = useSignal<ExplainedKey | null>(null);
  const lastClear = useSignal<ClearAttempt | null>(null);
  return (
    <>
      <ForgetResultMessage answer={resultIfCurrent(lastClear.value, keyReportsQuery.data.value ?? [])} />
      <ErrorNotice error={keyReportsQuery.error.value} />
      {keyReportsQuery.data.value?.length === 0 && children}
      {keyReportsQuery.data.value?.map((report) => (
        <OnceKeyCard
          session={session}
          report={report}
          onForget={() => (keyToClear.value = report)}
          key={report.key}
        />
      ))}
      {keyToClear.value !== null && (
        <ClearOnceKeyDialog
          session={session}
          report={keyToClear.value}
          onClose={() => (keyToClear.value = null)}
          onResult={(result, report) => {
            keyToClear.value = null;
            lastClear.value = { result, report };
            keyReportsQuery.poke();
          }}
        />
      )}
    </>
  );
}

interface ClearAttempt {
  readonly result: ForgetResult;
  /** The key as the dialog showed it. */
  readonly report: ExplainedKey;
}

/** Returns `null` once a later call has made the result's message untrue. */
function resultIfCurrent(
  lastClear: ClearAttempt | null,
  reports: readonly ExplainedKey[],
): ForgetResult | null {
  if (lastClear === null) return null;
  const { result, report } = lastClear;
  const laterCall = reports.find(({ key, fence }) => key === report.key && fence !== report.fence);
  if (laterCall === undefined || result === "changed") return result;
  return result === "running" && laterCall.state === "running" ? result : null;
}

function ForgetResultMessage({ answer: result }: { answer: ForgetResult | null }) {
  if (result === null || result === "forgotten")
    return (
      <p class="said" role="status">
        {result && "Key cleared. The next call with this key will run again."}
      </p>
    );
  return (
    <p class="notice" data-tone="warn" role="status">
      {NOT_FORGOTTEN_MESSAGES[result]}
    </p>
  );
}

const STATE_LABELS: Readonly<Record<ExplainedKey["state"], readonly [label: string, icon: IconSpec]>> = {
  remembered: ["Stored", RUN_ICONS.succeeded],
  running: ["Running", RUN_ICONS.running],
  failed: ["Failed", RUN_ICONS.failed],
  interrupted: ["Interrupted", RUN_ICONS.abandoned],
};

function OnceKeyCard({
  session,
  report,
  onForget,
}: {
  session: Session;
  report: ExplainedKey;
  onForget: () => void;
}) {
  const { key, state, attempts, startedAt, endedAt, keptUntil, error, fence, meaning, retryStatus } = report;
  const [label, icon] = STATE_LABELS[state];
  // A lock's page already shows the holder.
  const showsHolder = state === "running" && route.value.view !== "lock";
  const willRetryFail = retryStatus !== undefined && retryStatus >= 400;
  return (
    <section class="card once-key" aria-label="Once key">
      <div class="lock-head">
        <h2>
          <span class="muted small block">Once key</span>
          <SafeText value={key} title={false} />
        </h2>
        {session.canAdminister && (
          <button
            type="button"
            class="danger"
            disabled={state === "running"}
            title={state === "running" ? "You can't clear a key while its call is running" : undefined}
            onClick={onForget}
          >
            Clear…
          </button>
        )}
      </div>
      <p>{meaning}</p>
      <dl class="facts">
        <DetailItem name="State">
          <StatusLabel mark={willRetryFail ? RUN_ICONS.abandoned : icon} text={label} />
        </DetailItem>
        {showsHolder && <OnceKeyHolder session={session} onceKey={key} key={fence} />}
        <TimestampDetailItem name="Started" at={startedAt} />
        <TimestampDetailItem name="Ended" at={endedAt} />
        <DetailItem name="Attempts">{formatCount(attempts)}</DetailItem>
        <TimestampDetailItem name="Expires" at={keptUntil} />
      </dl>
      {error !== null && (
        <div>
          <p class="muted small">Last error</p>
          <ErrorText error={error} />
        </div>
      )}
      {state === "remembered" && <StoredResult session={session} of={key} key={fence} />}
    </section>
  );
}

function TimestampDetailItem({ name, at }: { name: string; at: number | null }) {
  if (at === null) return null;
  return (
    <DetailItem name={name}>
      <AbsoluteTime at={at} />
      <span class="block muted small">
        <RelativeTime at={at} />
      </span>
    </DetailItem>
  );
}

/** Results may contain customer data, so they're only loaded on request. */
function StoredResult({ session, of: onceKey }: { session: Session; of: string }) {
  const result = useSignal<ReadableResult | null | undefined>(undefined);
  const { errorMessage, busy, submit } = useFormSubmit(async () => {
    result.value = (await loadOnceKey(session, onceKey, { withResult: true }))?.readable ?? null;
  });
  if (result.value === null) return <p class="muted">No result is stored.</p>;
  if (result.value !== undefined)
    return (
      <>
        <MetadataBlock value={result.value.text} />
        {result.value.body !== undefined && <MetadataBlock value={result.value.body} />}
      </>
    );
  return (
    <form onSubmit={submit}>
      <button type="submit" disabled={busy}>
        Show stored result
      </button>{" "}
      {errorMessage !== "" && <span role="alert">{errorMessage}</span>}
    </form>
  );
}
