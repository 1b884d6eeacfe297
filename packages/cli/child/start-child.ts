import { type ChildProcess, spawn } from "node:child_process";
import { isatty } from "node:tty";
import { EXIT, exitCodeOfSignal } from "../failures-and-exit-codes.ts";
import { buildCommandLine, type ChildCommand, spawnFailure } from "./build-command-line.ts";
import { inheritedDescriptors } from "./inherited-file-descriptors.ts";
import type { ProcessInfo } from "./list-processes.ts";
import { isAloneInGroup, type ProcessScope, trackProcessTree } from "./process-tree.ts";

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
  /** Sends a signal to the command, or to its whole process group. */
  send(signal: NodeJS.Signals): void;
  /** Lists the command's running processes, including those outside its group. */
  listProcesses(scope: ProcessScope): readonly ProcessInfo[];
}

/** The descriptors that were open before Node opened its own. */
const descriptorsToInherit = inheritedDescriptors();

/**
 * Whether any standard stream is a terminal. If so, the command must stay in the foreground process group to read
 * input. Otherwise it gets its own session and group, so that signals also reach the processes it starts.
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
  const ownsOurGroup = !hasOwnGroup && isAloneInGroup();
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
  return {
    target,
    ended,
    send(signal) {
      // Don't signal the command's PID after it exits, because the PID may have been reused. A group ID isn't reused
      // while the group has members, so the group needs no such check.
      if (hasOwnGroup) sendSignal(target, signal);
      else if (child.exitCode === null && child.signalCode === null) child.kill(signal);
    },
    listProcesses: trackProcessTree(pid, command.env, ownsOurGroup),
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

function buildStdio(): (number | "ignore")[] {
  return Array.from({ length: Math.max(2, ...descriptorsToInherit) + 1 }, (_, descriptor) =>
    descriptor <= 2 || descriptorsToInherit.includes(descriptor) ? descriptor : "ignore",
  );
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
