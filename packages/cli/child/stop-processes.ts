import { setTimeout as sleep } from "node:timers/promises";
import type { ProcessScope } from "./process-tree.ts";
import { type RunningChild, sendSignal } from "./start-child.ts";

/** How often to check for processes that are still running after the command exits. */
export const POLL_INTERVAL_MS = 50;
const MAX_KILL_ATTEMPTS = 20;

/** Signals the command's processes. Returns false if there are none. */
export function signalAllProcesses(
  child: RunningChild,
  signal: NodeJS.Signals,
  scope: ProcessScope,
): boolean {
  // List the processes before signaling. Once a shell exits, its children are reparented and are harder to find.
  const processes = child.listProcesses(scope);
  child.send(signal);
  for (const { pid, group } of processes) {
    // Skip the processes that `child.send` already reached, because some programs count the signals they get.
    if (pid !== child.target && -group !== child.target) sendSignal(pid, signal);
    // Stopped processes, such as after Ctrl-Z, handle a signal only after SIGCONT.
    if (signal !== "SIGKILL") sendSignal(pid, "SIGCONT");
  }
  return processes.length > 0;
}

/**
 * Waits for the command's remaining processes to exit, and kills any still running at `killAt`. Processes can remain
 * because a signaled shell exits immediately, while the commands it started keep running.
 */
export async function stopRemainingProcesses(
  child: RunningChild,
  killAt: number,
  scope: ProcessScope,
): Promise<void> {
  while (performance.now() < killAt && child.listProcesses(scope).length > 0) await sleep(POLL_INTERVAL_MS);
  // Repeat in case a process was just starting.
  for (
    let attempts = 0;
    attempts < MAX_KILL_ATTEMPTS && signalAllProcesses(child, "SIGKILL", scope);
    attempts++
  )
    await sleep(POLL_INTERVAL_MS);
}
