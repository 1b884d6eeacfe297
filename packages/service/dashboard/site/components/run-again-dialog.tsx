import { useSignal } from "@preact/signals";
import { useRef } from "preact/hooks";
import type { RunManyAgainAnswer } from "../../../protocol/index.ts";
import { splitIntoBatches } from "../api/split-into-batches.ts";
import { type Run, summarizeError } from "../state/job-run-status.ts";
import { listRunInstructions, type RunInstructions } from "../state/manual-run-instructions.ts";
import type { Session } from "../state/session.ts";
import { FormDialog } from "./form-dialog.tsx";
import { pluralize } from "./formatters.ts";
import { SafeText } from "./untrusted-text.tsx";

const RERUN_RESULT_MESSAGES: Readonly<
  Record<RunManyAgainAnswer["runs"][number]["state"] | "unchanged", string>
> = {
  reopened: "is allowed to run again",
  succeeded: "has since succeeded, so nothing was changed",
  running: "is running, so nothing was changed",
  unknown: "is no longer stored, so there was nothing to reset",
  unchanged: "was not changed",
};

interface RunAgainDialogProps {
  readonly session: Session;
  /** The runs to reopen: failed runs, or a single successful one. */
  readonly runs: readonly Run[];
  readonly onClose: () => void;
}

export function RunAgainDialog({ session, runs: initialRuns, onClose }: RunAgainDialogProps) {
  // Take a snapshot, because the list keeps refreshing while the dialog is open.
  const { current: runs } = useRef(initialRuns);
  const selectedRuns = useSignal<ReadonlySet<Run>>(new Set(runs));
  const rerunResults = useSignal<RunManyAgainAnswer["runs"] | null>(null);
  const force = runs.some(({ state }) => state === "succeeded");
  const submit = async (_form: FormData, requestId: string) => {
    const requestedRuns = [...selectedRuns.value].map(({ job, occurrence }) => ({ job, occurrence }));
    const results: RunManyAgainAnswer["runs"] = [];
    // The service identifies a request by its ID and body, so the batches can share an ID.
    for (const batch of splitIntoBatches(requestedRuns)) {
      const response = await session.api.send<RunManyAgainAnswer>(requestId, "POST", "/v1/tasks/again", {
        runs: batch,
        ...(force && { force }),
      });
      results.push(...response.runs);
    }
    rerunResults.value = results;
  };
  const hasRerunResults = rerunResults.value !== null;
  const needsRun =
    rerunResults.value?.some(({ state }) => state === "reopened" || state === "unknown") ?? true;
  const findResult = ({ job, occurrence }: Run) =>
    rerunResults.value?.find((result) => result.job === job && result.occurrence === occurrence);
  const setSelected = (run: Run, isSelected: boolean) => {
    const nextSelection = new Set(selectedRuns.value);
    if (isSelected) nextSelection.add(run);
    else nextSelection.delete(run);
    selectedRuns.value = nextSelection;
  };
  return (
    <FormDialog
      title={
        runs.length === 1
          ? "Run this occurrence again?"
          : `Run ${pluralize(runs.length, "occurrence")} again?`
      }
      tenant={session.tenant}
      submitLabel={hasRerunResults ? undefined : `Allow ${runs.length === 1 ? "rerun" : "reruns"}`}
      leave={hasRerunResults ? "Close" : "Cancel"}
      focusCancel
      disabled={selectedRuns.value.size === 0}
      send={submit}
      onClose={onClose}
    >
      <ul class="scroll again" aria-live={hasRerunResults ? "polite" : undefined}>
        {runs.map((run) => (
          <li key={run.id}>
            <label class="check">
              <input
                type="checkbox"
                hidden={runs.length === 1}
                checked={selectedRuns.value.has(run)}
                disabled={hasRerunResults}
                onChange={({ currentTarget }) => setSelected(run, currentTarget.checked)}
              />
              <span>
                <SafeText value={run.job} title={false} /> <SafeText value={run.occurrence} title={false} />{" "}
                {hasRerunResults ? (
                  <strong>{RERUN_RESULT_MESSAGES[findResult(run)?.state ?? "unchanged"]}</strong>
                ) : (
                  <span class="muted small">
                    <SafeText value={summarizeError(run.error ?? run.state)} />
                  </span>
                )}
              </span>
            </label>
          </li>
        ))}
      </ul>
      {force && !hasRerunResults && (
        <p>
          This occurrence already succeeded, so the job will run a second time. If it has steps, the finished
          ones are skipped while their results are stored. To repeat them, start a run with a new occurrence.
        </p>
      )}
      {needsRun && (
        <p>
          Allowing a rerun resets the attempt count, but doesn't start a run. A scheduler normally won't send
          an occurrence again once a later one is due, so run it yourself as shown below.
        </p>
      )}
      {listRunInstructions([...selectedRuns.value]).map((instructions) => (
        <RunInstructionsBlock instructions={instructions} key={instructions.advice} />
      ))}
    </FormDialog>
  );
}

function RunInstructionsBlock({ instructions: { advice, lines } }: { instructions: RunInstructions }) {
  return (
    <>
      <p>{advice}</p>
      <pre class="example">
        <code>
          {lines.map((line) => (
            <span class="block" key={line}>
              <SafeText value={line} title={false} />
            </span>
          ))}
        </code>
      </pre>
    </>
  );
}
