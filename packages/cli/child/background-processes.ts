import { setTimeout as sleep } from "node:timers/promises";
import { printMessage } from "../output/terminal-text.ts";
import type { ProcessInfo } from "./list-processes.ts";
import type { RunningChild } from "./start-child.ts";
import { POLL_INTERVAL_MS, signalAllProcesses, stopRemainingProcesses } from "./stop-processes.ts";

/** Listing processes is costly, and background work can last for hours. */
const SESSION_POLL_INTERVAL_MS = 250;
const MAX_NAMED_PROCESSES = 5;

/**
 * Call after the command exits. Waits for the processes that it left running in its session, or until `shouldStop`
 * returns true. A daemon starts its own session, so helpers such as ssh-agent don't hold the lock.
 *
 * @returns the processes that it was still waiting for, if it stopped early.
 */
export async function waitForBackgroundProcesses(
  child: RunningChild,
  shouldStop: () => boolean,
): Promise<readonly ProcessInfo[]> {
  let processes = child.listProcesses("session");
  // In a terminal, we recognize a process by its environment, which is unreadable while it's starting a program.
  const mayHaveMissedOne = processes.length === 0 && child.target > 0;
  for (let polls = 0; processes.length > 0 || (polls === 0 && mayHaveMissedOne); polls++) {
    // Stay quiet at first, because a daemon may be about to leave the session.
    if (polls === 2 && isOutputWatched())
      printMessage(`the command exited; waiting for its background processes: ${nameProcesses(processes)}.`);
    await sleep(polls === 0 ? POLL_INTERVAL_MS : SESSION_POLL_INTERVAL_MS);
    if (shouldStop()) break;
    processes = child.listProcesses("session");
  }
  return processes;
}

/** Call after a termination signal was forwarded to the command's group, and the command exited. */
export async function stopBackgroundProcesses(child: RunningChild, graceMs: number): Promise<void> {
  await stopRemainingProcesses(child, performance.now() + graceMs, "group");
  // The rest are in other groups, so they didn't get the signal.
  if (signalAllProcesses(child, "SIGTERM", "session"))
    await stopRemainingProcesses(child, performance.now() + graceMs, "session");
}

export function nameProcesses(processes: readonly ProcessInfo[]): string {
  const names = processes.slice(0, MAX_NAMED_PROCESSES).map(({ name, pid }) => `${name} (PID ${pid})`);
  const unnamedCount = processes.length - names.length;
  return names.join(", ") + (unnamedCount > 0 ? `, and ${unnamedCount} more` : "");
}

/** True in a terminal or CI. Elsewhere, routine runs must be silent, because cron emails any output. */
function isOutputWatched(): boolean {
  return Boolean(process.stderr.isTTY || process.env.CI || process.env.GITHUB_ACTIONS);
}
