import { LIMITS } from "@holdfast/sdk/commands";
import { taskLock } from "@holdfast/sdk/cron";
import type { LockStatesBody } from "../../../protocol/index.ts";
import { newRequestId } from "../api/client.ts";
import { splitIntoBatches } from "../api/split-into-batches.ts";
import type { Run } from "../state/job-run-status.ts";
import { usePoller } from "../state/poller.ts";
import type { Session } from "../state/session.ts";
import { linkTo } from "../state/url-hash-router.ts";
import { SafeText } from "./untrusted-text.tsx";

const POLL_OPTIONS = { pollIntervalMs: 30_000, minIntervalMs: 2000 };

interface JobLockLinksProps {
  readonly session: Session;
  readonly job: string;
  readonly runs: readonly Run[];
}

/**
 * Links to the locks that a job holds, or to its own if it's idle. A run holds the job's lock or, with
 * `overlap: "allow"`, its occurrence's. The history doesn't say which, so this checks both. The service omits locks that
 * the viewer can't access.
 */
export function JobLockLinks({ session, job, runs }: JobLockLinksProps) {
  const runsInProgress = runs.filter(({ state }) => state === "running");
  const names = [`cron:${job}`, ...runsInProgress.map(taskLock)].filter(
    (name) => name.isWellFormed() && name.length <= LIMITS.nameLength.max,
  );
  const { data, error } = usePoller([session, JSON.stringify(names)], POLL_OPTIONS, async () => {
    const readStates = (batch: readonly string[]) =>
      session.api.send<LockStatesBody>(newRequestId(), "POST", "/v1/watch/once", { names: batch });
    const responses = await Promise.all(splitIntoBatches(names).map(readStates));
    return responses.flatMap(({ states }) => states);
  });
  if (data.value === null) return <span class="muted">{error.value === null ? "…" : "unknown"}</span>;
  const heldLocks = data.value.filter(({ holders }) => holders.length > 0);
  const isIdle = heldLocks.length === 0 && runsInProgress.length === 0;
  const linkedLocks = isIdle ? data.value : heldLocks;
  if (linkedLocks.length === 0) return <span class="muted">{isIdle ? "not held" : "unknown"}</span>;
  return (
    <>
      {linkedLocks.map(({ name }) => (
        <span class="block" key={name}>
          <a {...linkTo("locks", name)}>View lock</a>{" "}
          <span class="muted small">{isIdle ? "not held" : <SafeText value={name} />}</span>
        </span>
      ))}
    </>
  );
}
