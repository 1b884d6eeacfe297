import { setTimeout as sleep } from "node:timers/promises";
import type { Lease } from "@holdfast/sdk";
import { EXIT, Failure } from "../failure.ts";
import { printMessage } from "../output/text.ts";
import type { ChildCommand } from "./command.ts";
import type { Scope } from "./process-tree.ts";
import { Signalled, type Signals } from "./signals.ts";
import { atTerminal, type Child, sendTo, startChild } from "./start-child.ts";
import { startGuard } from "./watchdog.ts";

export interface Held {
  readonly lease: Lease;
  /** Aborts when the command must stop, whether from a lost lease or another reason. */
  readonly signal: AbortSignal;
}

export interface Ended {
  readonly exitCode: number;
  /** Whether the command received a termination signal. Many programs then exit with 0 without finishing their work. */
  readonly wasInterrupted: boolean;
}

/** How often to check for processes that are still running after the command exits. */
const CHECK_MS = 50;
const MAX_CHECKS = 20;
const MAX_SPARE_MS = 250;

/**
 * Runs the command while the lease is held. Sends SIGTERM as soon as the lease is lost or has only `graceMs` left,
 * which happens if renewals fail or the lease nears its time limit. Sends SIGKILL `graceMs` later. This keeps the
 * command from outliving its lease even if the server doesn't respond.
 *
 * @param lost - Describes the loss in the error message.
 * @throws Failure if the command can't start, or if it was stopped because the lease was lost or about to be lost.
 * @throws LockLostError if the lease was lost before the command started.
 * @throws the abort reason if `signals.waiting` was aborted before the command started.
 * @throws Signalled if SIGINT killed the command.
 */
export async function supervise(
  command: ChildCommand,
  held: Held,
  graceMs: number,
  signals: Signals,
  lost: string,
): Promise<Ended> {
  // Extend a short lease now. A legacy lock service grants a waiter only a short lease until its first renewal.
  if (held.lease.remainingMs() <= 2 * graceMs) await held.lease.extend();
  signals.waiting.throwIfAborted();
  const guard = startGuard(graceMs, command.env);
  try {
    const child = await startChild(command, guard.watch);
    using forwarding = forwardSignals(child, signals, graceMs);
    const watch = watchLoss(child, held, graceMs);
    const { exitCode, signal } = await child.ended;
    watch.stop();
    if (watch.lost) {
      await endRest(child, watch.killAt(), "all");
      throw new Failure(EXIT.lost, `${lost}; the command exited with code ${exitCode}.`);
    }
    const wasInterrupted = forwarding.endRequested;
    if (wasInterrupted) await endRest(child, performance.now() + graceMs, "group");
    // If SIGINT killed the command, make the CLI die from SIGINT too. A shell loop stops on SIGINT but continues after
    // a normal exit code.
    if (signal === "SIGINT") throw new Signalled(signal);
    return { exitCode, wasInterrupted };
  } finally {
    guard.dismiss();
  }
}

/** Without a terminal, a second Ctrl-C kills the command. */
function forwardSignals(child: Child, signals: Signals, graceMs: number) {
  const shared = atTerminal();
  let endRequested = false;
  let keyPressedAt = Number.NEGATIVE_INFINITY;
  const handling = signals.takeOver((signal, asksToEnd) => {
    // The terminal sends these to the whole foreground group, so the command already received them.
    if (shared && (signal === "SIGINT" || signal === "SIGQUIT")) {
      keyPressedAt = performance.now();
    } else if (asksToEnd) {
      signalAll(child, signal === "SIGINT" && endRequested ? "SIGKILL" : signal, "group");
      endRequested = true;
    } else child.send(signal);
  });
  return {
    get endRequested() {
      // Treat Ctrl-C as a request to stop only if it was pressed recently. Interactive programs keep running after
      // Ctrl-C, so if one exits much later, Ctrl-C wasn't the cause.
      return endRequested || performance.now() - keyPressedAt < graceMs;
    },
    [Symbol.dispose]: () => handling[Symbol.dispose](),
  };
}

function watchLoss(child: Child, held: Held, graceMs: number) {
  // Stop the command slightly early, because timers and process exits are delayed on a busy machine.
  const spareMs = Math.min(graceMs / 10, MAX_SPARE_MS);
  let killAt: number | undefined;
  let timer: NodeJS.Timeout | undefined;
  const lose = () => {
    if (killAt !== undefined) return;
    killAt = performance.now() + graceMs;
    clearTimeout(timer);
    // `signalAll` searches for descendants, which is slow on a busy machine. So start this timer before sending
    // SIGTERM, and when it fires, kill the command itself before searching.
    timer = setTimeout(() => {
      child.send("SIGKILL");
      signalAll(child, "SIGKILL", "all");
    }, graceMs);
    printMessage("the lock was lost, can't be renewed, or is near its time limit; stopping the command.");
    signalAll(child, "SIGTERM", "all");
  };
  // Each renewal extends the lease, so check the remaining time again.
  const checkLease = () => {
    const leftMs = held.lease.remainingMs() - graceMs - spareMs;
    if (leftMs <= 0) lose();
    else timer = setTimeout(checkLease, leftMs);
  };
  held.signal.addEventListener("abort", lose);
  checkLease();
  if (held.signal.aborted) lose();
  return {
    get lost() {
      return killAt !== undefined;
    },
    /** When to kill the remaining processes, on the monotonic clock. */
    killAt: () => killAt ?? performance.now(),
    stop() {
      clearTimeout(timer);
      held.signal.removeEventListener("abort", lose);
    },
  };
}

/** Signals the command's processes. Returns false if there are none. */
function signalAll(child: Child, signal: NodeJS.Signals, scope: Scope): boolean {
  // List the processes before signaling. Once a shell exits, its children are reparented and are harder to find.
  const living = child.living(scope);
  child.send(signal);
  for (const { pid, group } of living) {
    // Skip the processes that `child.send` already reached, because some programs count the signals they get.
    if (pid !== child.target && -group !== child.target) sendTo(pid, signal);
    // Stopped processes, such as after Ctrl-Z, handle a signal only after SIGCONT.
    if (signal !== "SIGKILL") sendTo(pid, "SIGCONT");
  }
  return living.length > 0;
}

/**
 * Waits for the command's remaining processes to exit, and kills any still running at `killAt`. Processes can remain
 * because a signaled shell exits immediately, while the commands it started keep running.
 */
async function endRest(child: Child, killAt: number, scope: Scope): Promise<void> {
  while (performance.now() < killAt && child.living(scope).length > 0) await sleep(CHECK_MS);
  // Repeat in case a process was just starting.
  for (let checks = 0; checks < MAX_CHECKS && signalAll(child, "SIGKILL", scope); checks++)
    await sleep(CHECK_MS);
}
