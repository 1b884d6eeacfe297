import { useSignal } from "@preact/signals";
import { useRef } from "preact/hooks";
import type { RunManyAgainAnswer } from "../../../protocol/index.ts";
import { listWays, type Way } from "../state/run-now.ts";
import { headline, type Run } from "../state/runs.ts";
import type { Session } from "../state/session.ts";
import { FormDialog } from "./dialog.tsx";
import { plural } from "./format.ts";
import { Text } from "./text.tsx";

const RESULT_TEXTS: Readonly<Record<RunManyAgainAnswer["runs"][number]["state"] | "unchanged", string>> = {
  reopened: "will run again on its next delivery",
  succeeded: "has since succeeded, so nothing was changed",
  running: "is running, so nothing was changed",
  unknown: "is no longer stored, so its next delivery will run it anyway",
  unchanged: "was not changed",
};

const MAX_RUNS = 100;

interface Props {
  readonly session: Session;
  /** The runs to reopen: failed runs, or a single successful one. */
  readonly runs: readonly Run[];
  readonly onClose: () => void;
}

export function RunAgainDialog({ session, runs: given, onClose }: Props) {
  // Take a snapshot, because the list keeps refreshing while the dialog is open.
  const { current: runs } = useRef(given.slice(0, MAX_RUNS));
  const left = useSignal<ReadonlySet<Run>>(new Set(runs));
  const results = useSignal<RunManyAgainAnswer["runs"] | null>(null);
  const force = runs.some(({ state }) => state === "succeeded");
  const again = async () => {
    const asked = [...left.value].map(({ job, occurrence }) => ({ job, occurrence }));
    const answer = await session.api.send<RunManyAgainAnswer>("POST", "/v1/tasks/again", {
      runs: asked,
      ...(force && { force }),
    });
    results.value = answer.runs;
  };
  const isDone = results.value !== null;
  const findResult = ({ job, occurrence }: Run) =>
    results.value?.find((result) => result.job === job && result.occurrence === occurrence);
  const choose = (run: Run, chosen: boolean) => {
    const next = new Set(left.value);
    if (chosen) next.add(run);
    else next.delete(run);
    left.value = next;
  };
  return (
    <FormDialog
      title={
        runs.length === 1 ? "Run this occurrence again?" : `Run ${plural(runs.length, "occurrence")} again?`
      }
      verb={isDone ? undefined : `Allow ${runs.length === 1 ? "rerun" : "reruns"}`}
      leave={isDone ? "Close" : "Cancel"}
      disabled={left.value.size === 0}
      send={again}
      onClose={onClose}
    >
      <ul class="scroll again" role={isDone ? "status" : undefined}>
        {runs.map((run) => (
          <li key={run.id}>
            <label class="check">
              <input
                type="checkbox"
                hidden={runs.length === 1}
                checked={left.value.has(run)}
                disabled={isDone}
                onChange={({ currentTarget }) => choose(run, currentTarget.checked)}
              />
              <span>
                <Text value={run.job} title={false} /> <Text value={run.occurrence} title={false} />{" "}
                {isDone ? (
                  <strong>{RESULT_TEXTS[findResult(run)?.state ?? "unchanged"]}</strong>
                ) : (
                  <span class="muted small">
                    <Text value={headline(run.error ?? run.state)} />
                  </span>
                )}
              </span>
            </label>
          </li>
        ))}
      </ul>
      {force && !isDone && <p>This occurrence already succeeded, so the job will run a second time.</p>}
      {!isDone && (
        <p>This doesn't start a run. It resets the attempt count so the job can run on its next delivery.</p>
      )}
      {listWays([...left.value]).map((way) => (
        <RunNow way={way} key={way.advice} />
      ))}
    </FormDialog>
  );
}

function RunNow({ way: { advice, lines } }: { way: Way }) {
  return (
    <>
      <p>{advice}</p>
      <pre class="example">
        <code>
          {lines.map((line) => (
            <span class="block" key={line}>
              <Text value={line} title={false} />
            </span>
          ))}
        </code>
      </pre>
    </>
  );
}
