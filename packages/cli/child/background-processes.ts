import { setTimeout as sleep } from "node:timers/promises";
import { printMessage } from "../output/terminal-text.ts";
import type { RunningChild } from "./start-child.ts";
import { POLL_INTERVAL_MS, signalAllProcesses, stopRemainingProcesses } from "./stop-processes.ts";

/** Listing processes is costly, and background work can last for hours. */
const GROUP_POLL_INTERVAL_MS = 250;

/**
 * Call after the command exits. Waits for the processes that it left running, or until `shouldStop` returns true.
 *
 * Like flock(1), this counts every process that inherited a descriptor. It also counts the command's process group,
 * because Node and Python don't pass descriptors on. A daemon leaves the group and closes its descriptors, so helpers
 * such as gpg-agent don't hold the lock.
 */
export async function waitForBackgroundProcesses(
  child: RunningChild,
  shouldStop: () => boolean,
): Promise<void> {
  if (process.platform === "win32") return;
  for (let polls = 0; ; polls++) {
    const isInherited = await isDescriptorStillOpen(child);
    if (shouldStop() || !(isInherited || child.hasProcessesInGroup())) return;
    // Only tell a person at a terminal, because cron emails any output.
    if (polls === 1 && process.stderr.isTTY)
      printMessage("the command exited; waiting for its background processes.");
    if (!isInherited) await sleep(GROUP_POLL_INTERVAL_MS);
  }
}

/** Call after a termination signal was forwarded to the command's group, and the command exited. */
export async function stopBackgroundProcesses(child: RunningChild, graceMs: number): Promise<void> {
  await stopRemainingProcesses(child, performance.now() + graceMs, "group");
  if (!(await isDescriptorStillOpen(child))) return;
  // The rest are in other groups, so they didn't get the signal.
  signalAllProcesses(child, "SIGTERM", "all");
  await stopRemainingProcesses(child, performance.now() + graceMs, "all");
}

/** Waits briefly, because the descriptor's `close` event can come after the `exit` event of its last holder. */
async function isDescriptorStillOpen({ sharedDescriptor }: RunningChild): Promise<boolean> {
  if (!sharedDescriptor || sharedDescriptor.closed) return false;
  return new Promise((resolve) => {
    const finish = () => {
      clearTimeout(timer);
      sharedDescriptor.off("close", finish);
      // After a stall, timers run before pending I/O is read.
      setImmediate(() => resolve(sharedDescriptor.readable));
    };
    const timer = setTimeout(finish, POLL_INTERVAL_MS);
    sharedDescriptor.once("close", finish);
  });
}
