import { listProcesses, type ProcessInfo, readEnvironment } from "./list-processes.ts";

/**
 * Which of the command's processes to include. Forwarded signals go to its process "group". The lock is held for its
 * "session", which only a daemon leaves. If the lock is lost, "all" are stopped.
 */
export type ProcessScope = "all" | "session" | "group";

/**
 * Tracks a command and its descendants, including those in other groups and sessions.
 *
 * @param envMarkers - Environment variables unique to these processes, used to find orphans on Linux.
 * @param ownsOurGroup - Whether the command shares our process group, and `isAloneInGroup` was true before it started.
 * @returns a function that lists the running processes, oldest first, excluding zombies.
 */
export function trackProcessTree(
  pid: number,
  envMarkers: Readonly<Record<string, string>>,
  ownsOurGroup: boolean,
): (scope: ProcessScope) => readonly ProcessInfo[] {
  const markers = Object.entries(envMarkers).map(([name, value]) => `${name}=${value}`);
  const startTimeByPid = new Map<number, string>();
  const isTrackedProcess = (proc: ProcessInfo) =>
    startTimeByPid.has(proc.pid)
      ? startTimeByPid.get(proc.pid) === proc.startedAt
      : proc.pid === pid && startTimeByPid.size === 0;
  return (scope) => {
    const { self, ancestors, otherProcesses } = listOtherProcesses();
    const processByPid = new Map(otherProcesses.map((proc) => [proc.pid, proc]));
    const isMarkedOrOrphaned = (proc: ProcessInfo) => {
      const environment = readEnvironment(proc.pid);
      if (environment.some((entry) => entry.startsWith("HOLDFAST_FENCE=")))
        return markers.length > 0 && markers.every((marker) => environment.includes(marker));
      // After `env -i work &`, the group is all that connects a process to the command.
      return ownsOurGroup && proc.group === self?.group && !hasParentInGroup(proc);
    };
    const hasParentInGroup = ({ parentPid, group }: ProcessInfo) =>
      processByPid.get(parentPid)?.group === group || ancestors.has(parentPid);
    const isInTree = (proc: ProcessInfo | undefined): boolean =>
      proc !== undefined &&
      (proc.group === pid ||
        proc.session === pid ||
        isTrackedProcess(proc) ||
        isMarkedOrOrphaned(proc) ||
        isInTree(processByPid.get(proc.parentPid)));
    const treeProcesses = otherProcesses.filter(isInTree);
    for (const proc of treeProcesses) startTimeByPid.set(proc.pid, proc.startedAt);
    // The command normally leads its own group and session. In a terminal it shares ours, so match either.
    return scope === "all"
      ? treeProcesses
      : treeProcesses.filter((proc) => proc[scope] === pid || proc[scope] === self?.[scope]);
  };
}

/** Whether our process group has only this process and the ones that started it, such as npx. */
export function isAloneInGroup(): boolean {
  const { self, otherProcesses } = listOtherProcesses();
  return !otherProcesses.some(({ group }) => group === self?.group);
}

/** Separates this process and its ancestors in its group from the rest. */
function listOtherProcesses() {
  const processByPid = new Map(listProcesses().map((proc) => [proc.pid, proc]));
  const self = processByPid.get(process.pid);
  const ancestors = new Set<number>();
  for (let proc = self; proc && proc.group === self?.group; proc = processByPid.get(proc.parentPid)) {
    processByPid.delete(proc.pid);
    if (proc !== self) ancestors.add(proc.pid);
  }
  return { self, ancestors, otherProcesses: [...processByPid.values()] };
}
