import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";

/**
 * Which of the command's processes to include: all of them, or only those in its process group. The CLI uses "group"
 * when it forwards a signal.
 */
export type ProcessScope = "all" | "group";

export interface TrackedProcess {
  readonly pid: number;
  /** Process group ID. */
  readonly group: number;
}

interface ProcessInfo extends TrackedProcess {
  readonly parentPid: number;
  /** Distinguishes processes that reuse a PID. */
  readonly startedAt: string;
  readonly hasEnvMarkers: boolean;
}

/**
 * Tracks a command and its descendants, including those in other groups and sessions.
 *
 * @param envMarkers - Environment variables unique to these processes, used to find orphans on Linux.
 * @returns a function that lists the running processes, oldest first, excluding zombies.
 */
export function trackProcessTree(
  pid: number,
  envMarkers: Readonly<Record<string, string>>,
): (scope: ProcessScope) => readonly TrackedProcess[] {
  const startTimeByPid = new Map<number, string>();
  const isTrackedProcess = (proc: ProcessInfo) =>
    startTimeByPid.has(proc.pid)
      ? startTimeByPid.get(proc.pid) === proc.startedAt
      : proc.pid === pid && startTimeByPid.size === 0;
  return (scope) => {
    const allProcesses = listProcesses(envMarkers);
    const ownGroup = allProcesses.find((proc) => proc.pid === process.pid)?.group;
    const otherProcesses = allProcesses.filter((proc) => proc.pid !== process.pid);
    const processByPid = new Map(otherProcesses.map((proc) => [proc.pid, proc]));
    const isInTree = (proc: ProcessInfo | undefined): boolean =>
      proc !== undefined &&
      (proc.hasEnvMarkers ||
        proc.group === pid ||
        isTrackedProcess(proc) ||
        isInTree(processByPid.get(proc.parentPid)));
    const treeProcesses = otherProcesses.filter(isInTree);
    for (const proc of treeProcesses) startTimeByPid.set(proc.pid, proc.startedAt);
    // The command normally leads its own process group. In a terminal it shares ours, so match either group.
    return scope === "all"
      ? treeProcesses
      : treeProcesses.filter(({ group }) => group === pid || group === ownGroup);
  };
}

function listProcesses(envMarkers: Readonly<Record<string, string>>): ProcessInfo[] {
  return process.platform === "linux" ? listFromProc(envMarkers) : listFromPs();
}

function listFromProc(envMarkers: Readonly<Record<string, string>>): ProcessInfo[] {
  const envAssignments = Object.entries(envMarkers).map(([name, value]) => `\0${name}=${value}\0`);
  return readdirSync("/proc")
    .filter((name) => /^\d+$/.test(name))
    .map(Number)
    .sort((a, b) => a - b)
    .flatMap((pid) => {
      try {
        const stat = readFileSync(`/proc/${pid}/stat`, "latin1");
        // The second field is the parenthesized program name, which can contain spaces and parentheses.
        const [processState = "", parentPid, group, ...laterFields] = stat
          .slice(stat.lastIndexOf(")") + 2)
          .split(" ");
        const startedAt = laterFields[16] ?? "";
        return "ZX".includes(processState)
          ? []
          : [
              {
                pid,
                parentPid: Number(parentPid),
                group: Number(group),
                startedAt,
                hasEnvMarkers: matchesEnvMarkers(pid, envAssignments),
              },
            ];
      } catch {
        // The process has exited.
        return [];
      }
    });
}

function matchesEnvMarkers(pid: number, envAssignments: readonly string[]): boolean {
  if (envAssignments.length === 0) return false;
  try {
    const environment = `\0${readFileSync(`/proc/${pid}/environ`, "utf8")}`;
    return envAssignments.every((line) => environment.includes(line));
  } catch {
    // The process belongs to another user.
    return false;
  }
}

function listFromPs(): ProcessInfo[] {
  const psOutput = execFileSync("ps", ["-A", "-o", "pid=,ppid=,pgid=,stat=,lstart="], { encoding: "utf8" });
  return psOutput.split("\n").flatMap((line) => {
    const [, pid, parentPid, group, processState = "", startedAt = ""] =
      /^\s*(\d+)\s+(\d+)\s+(\d+)\s+(\S+)\s+(?!\s)(.*)$/.exec(line) ?? [];
    if (pid === undefined || processState.startsWith("Z")) return [];
    return [
      {
        pid: Number(pid),
        parentPid: Number(parentPid),
        group: Number(group),
        startedAt,
        hasEnvMarkers: false,
      },
    ];
  });
}
