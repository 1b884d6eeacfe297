import {
  type ExplainedKey,
  type ForgetResult,
  NOT_FORGOTTEN,
  type ReadableResult,
} from "@holdfast/sdk/internal";
import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { loadKey, mayReadKey } from "../state/once.ts";
import { useRefresher } from "../state/refresher.ts";
import type { Session } from "../state/session.ts";
import { useSending } from "./dialog.tsx";
import { ForgetDialog } from "./forget-dialog.tsx";
import { count } from "./format.ts";
import { type MarkOf, RUN_MARKS, State } from "./status-icons.tsx";
import { ErrorText, Metadata, Text } from "./text.tsx";
import { At, FromNow } from "./values.tsx";
import { Fact, Trouble } from "./view.tsx";

const PACE = { everyMs: 15_000, gapMs: 400 };

interface Props {
  readonly session: Session;
  readonly keys: readonly string[];
  /** Changing this reloads the keys. */
  readonly version?: unknown;
  /** Shown if all keys are free. */
  readonly children?: ComponentChildren;
}

export function OnceKeys({ session, keys, ...props }: Props) {
  const allowed = keys.filter((key) => mayReadKey(session, key));
  // Remount when the keys change, to clear the previous message and dialog.
  return allowed.length === 0 ? null : (
    <Cards {...props} session={session} keys={allowed} key={JSON.stringify(allowed)} />
  );
}

function Cards({ session, keys, version, children }: Props) {
  const reports = useRefresher([session], PACE, async () => {
    const found = await Promise.all(keys.map((key) => loadKey(session, key)));
    return found.filter((report) => report !== undefined);
  });
  const loaded = useRef(version);
  useEffect(() => {
    if (loaded.current !== version) reports.poke();
    loaded.current = version;
  }, [version]);
  const forgetting = useSignal<ExplainedKey | null>(null);
  const answer = useSignal<ForgetResult | null>(null);
  return (
    <>
      <ForgetAnswer answer={answer.value} />
      <Trouble error={reports.error.value} />
      {reports.data.value?.length === 0 && children}
      {reports.data.value?.map((report) => (
        <Card
          session={session}
          report={report}
          onForget={() => (forgetting.value = report)}
          key={report.key}
        />
      ))}
      {forgetting.value !== null && (
        <ForgetDialog
          session={session}
          report={forgetting.value}
          onClose={() => (forgetting.value = null)}
          onAnswered={(state) => {
            forgetting.value = null;
            answer.value = state;
            reports.poke();
          }}
        />
      )}
    </>
  );
}

function ForgetAnswer({ answer }: { answer: ForgetResult | null }) {
  if (answer === null || answer === "forgotten")
    return (
      <p class="said" role="status">
        {answer && "Key cleared. The next call with this key will run again."}
      </p>
    );
  return (
    <p class="notice" data-tone="warn" role="status">
      {NOT_FORGOTTEN[answer]}
    </p>
  );
}

const STATES: Readonly<Record<ExplainedKey["state"], readonly [word: string, mark: MarkOf]>> = {
  remembered: ["Stored", RUN_MARKS.succeeded],
  running: ["Running", RUN_MARKS.running],
  failed: ["Failed", RUN_MARKS.failed],
  interrupted: ["Interrupted", RUN_MARKS.abandoned],
};

function Card({
  session,
  report,
  onForget,
}: {
  session: Session;
  report: ExplainedKey;
  onForget: () => void;
}) {
  const { key, state, attempts, startedAt, endedAt, keptUntil, error, fence, meaning, retryStatus } = report;
  const [word, mark] = STATES[state];
  const retryFails = retryStatus !== undefined && retryStatus >= 400;
  return (
    <section class="card once-key" aria-label="Once key">
      <div class="lock-head">
        <h2>
          <span class="muted small block">Once key</span>
          <Text value={key} title={false} />
        </h2>
        {session.mayAdminister && (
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
        <Fact name="State">
          <State mark={retryFails ? RUN_MARKS.abandoned : mark} text={word} />
        </Fact>
        <Time name="Started" at={startedAt} />
        <Time name="Ended" at={endedAt} />
        <Fact name="Attempts">{count(attempts)}</Fact>
        <Time name="Expires" at={keptUntil} />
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

function Time({ name, at }: { name: string; at: number | null }) {
  if (at === null) return null;
  return (
    <Fact name={name}>
      <At at={at} />
      <span class="block muted small">
        <FromNow at={at} />
      </span>
    </Fact>
  );
}

/** Results may contain customer data, so they're only loaded on request. */
function StoredResult({ session, of }: { session: Session; of: string }) {
  const result = useSignal<ReadableResult | null | undefined>(undefined);
  const { wrong, busy, submit } = useSending(async () => {
    result.value = (await loadKey(session, of, { withResult: true }))?.readable ?? null;
  });
  if (result.value === null) return <p class="muted">No result is stored.</p>;
  if (result.value !== undefined)
    return (
      <>
        <Metadata value={result.value.text} />
        {result.value.body !== undefined && <Metadata value={result.value.body} />}
      </>
    );
  return (
    <form onSubmit={submit}>
      <button type="submit" disabled={busy}>
        Show stored result
      </button>{" "}
      {wrong !== "" && <span role="alert">{wrong}</span>}
    </form>
  );
}
