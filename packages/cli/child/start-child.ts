import { type ChildProcess, spawn } from "node:child_process";
import type { Readable } from "node:stream";
import { isatty } from "node:tty";
import { EXIT, exitCodeOfSignal } from "../failures-and-exit-codes.ts";
import { buildCommandLine, type ChildCommand, spawnFailure } from "./build-command-line.ts";
import { inheritedDescriptors } from "./inherited-file-descriptors.ts";
import { type ProcessScope, type TrackedProcess, trackProcessTree } from "./process-tree.ts";

interface ChildExit {
  /** The command's exit code, or 128 + n if signal n killed it. */
  readonly exitCode: number;
  readonly signal: NodeJS.Signals | null;
}

/** A running command. It inherits our standard streams and open descriptors. */
export interface RunningChild {
  /** The target for `kill`: the process, or its group if it has its own. */
  readonly target: number;
  readonly ended: Promise<ChildExit>;
  /** Our end of a descriptor that the command's processes inherit. It closes when none has it open. Not on Windows. */
  readonly sharedDescriptor: Readable | undefined;
  /** Sends a signal to the command, or to its whole process group. */
  send(signal: NodeJS.Signals): void;
  /** Lists the command's running processes, including those outside its group. */
  listProcesses(scope: ProcessScope): readonly TrackedProcess[];
  hasProcessesInGroup(): boolean;
}

/** The descriptors that were open before Node opened its own. */
const descriptorsToInherit = inheritedDescriptors();
/** A daemon has to close this descriptor, and sh can only close those up to 9. */
const SHARED_DESCRIPTOR =
  [9, 8, 7, 6, 5, 4, 3].find((descriptor) => !descriptorsToInherit.includes(descriptor)) ??
  Math.max(...descriptorsToInherit) + 1;

/**
 * Whether any standard stream is a terminal. If so, the command must stay in the foreground process group to read
 * input. Otherwise it gets its own group, so that signals also reach the processes it starts.
 */
export function isAttachedToTerminal(): boolean {
  return [0, 1, 2].some((descriptor) => isatty(descriptor));
}

/**
 * @param onPidOrGroupId - Receives the target for `kill`. It's called without waiting for the `spawn` event, because
 * the command may already be running by then.
 * @throws Failure with exit code 127 if the command doesn't exist, or 126 if it can't be run.
 */
export async function startChild(
  command: ChildCommand,
  onPidOrGroupId: (pidOrGroupId: number) => void,
): Promise<RunningChild> {
  const [executable = "", ...args] = buildCommandLine(command);
  const hasOwnGroup = process.platform !== "win32" && !isAttachedToTerminal();
  const child = spawn(executable, args, {
    stdio: buildStdio(),
    detached: hasOwnGroup,
    shell: command.shell && process.platform === "win32",
    env: { ...process.env, ...command.env },
  });
  const { pid = 0 } = child;
  const target = hasOwnGroup ? -pid : pid;
  if (pid > 0) onPidOrGroupId(target);
  const ended = waitForExit(child);
  await waitForSpawn(child, executable);
  const sharedDescriptor = child.stdio[SHARED_DESCRIPTOR] as Readable | undefined;
  // A stream only closes once it has been read to its end.
  sharedDescriptor?.on("error", () => {}).resume();
  const listProcesses = trackProcessTree(pid, command.env);
  return {
    target,
    ended,
    sharedDescriptor,
    send(signal) {
      // Don't signal the command's PID after it exits, because the PID may have been reused. A group ID isn't reused
      // while the group has members, so the group needs no such check.
      if (hasOwnGroup) sendSignal(target, signal);
      else if (child.exitCode === null && child.signalCode === null) child.kill(signal);
    },
    listProcesses,
    // Signal 0 is a quick way to rule out any members, but it also counts zombies.
    hasProcessesInGroup: () => (!hasOwnGroup || sendSignal(target, 0)) && listProcesses("group").length > 0,
  };
}

/** Signals a process, or a process group if `pidOrGroupId` is negative. Returns whether the target exists. */
export function sendSignal(pidOrGroupId: number, signal: NodeJS.Signals | 0): boolean {
  try {
    return process.kill(pidOrGroupId, signal);
  } catch (error) {
    // The process has exited or belongs to another user.
    return (error as NodeJS.ErrnoException).code === "EPERM";
  }
}

function buildStdio(): (number | "ignore" | "pipe")[] {
  const sharedDescriptor = process.platform === "win32" ? -1 : SHARED_DESCRIPTOR;
  const maxDescriptor = Math.max(2, sharedDescriptor, ...descriptorsToInherit);
  return Array.from({ length: maxDescriptor + 1 }, (_, descriptor) => {
    if (descriptor === sharedDescriptor) return "pipe";
    return descriptor <= 2 || descriptorsToInherit.includes(descriptor) ? descriptor : "ignore";
  });
}

function waitForExit(child: ChildProcess): Promise<ChildExit> {
  return new Promise((resolve) => {
    child.once("exit", (code, signal) => {
      const exitCode = signal ? exitCodeOfSignal(signal) : (code ?? EXIT.internal);
      resolve({ exitCode, signal });
    });
  });
}

function waitForSpawn(child: ChildProcess, executable: string): Promise<void> {
  return new Promise((resolve, reject) => {
    child.once("spawn", resolve);
    child.on("error", ({ code }: NodeJS.ErrnoException) => reject(spawnFailure(executable, code)));
  });
}
