import { execFileSync } from "node:child_process";
import { connect } from "node:net";

export interface ProcessInfo {
  readonly pid: number;
  readonly parent: number;
  /** The process group ID. */
  readonly group: number;
  readonly command: string;
}

/** Returns all descendants of a process, in any process group. */
export function descendants(pid: number): ProcessInfo[] {
  const processes = runningProcesses();
  const descendantProcesses: ProcessInfo[] = [];
  const pendingParentPids = [pid];
  for (let parent = pendingParentPids.pop(); parent !== undefined; parent = pendingParentPids.pop()) {
    const children = processes.filter((candidate) => candidate.parent === parent);
    descendantProcesses.push(...children);
    pendingParentPids.push(...children.map(({ pid }) => pid));
  }
  return descendantProcesses;
}

/** Returns all running processes, excluding zombies. */
export function runningProcesses(): ProcessInfo[] {
  const psOutput = execFileSync("ps", ["-A", "-o", "pid=,ppid=,pgid=,stat=,args="], {
    encoding: "utf8",
    maxBuffer: 1 << 26,
  });
  return psOutput.split("\n").flatMap((line) => {
    const [, pid, parent, group, state, command] =
      /^\s*(\d+)\s+(\d+)\s+(\d+)\s+(\S+)\s+(.*)$/.exec(line) ?? [];
    if (command === undefined || state?.startsWith("Z")) return [];
    return [{ pid: Number(pid), parent: Number(parent), group: Number(group), command }];
  });
}

export function isListening(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(port, "127.0.0.1");
    socket.once("connect", () => resolve(true)).once("error", () => resolve(false));
    socket.once("connect", () => socket.destroy());
  });
}
