import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";

/**
 * Which of the command's processes to include: all of them, or only those in its process group. The CLI uses "group"
 * when it forwards a signal.
 */
export type Scope = "all" | "group";

export interface Member {
  readonly pid: number;
  /** Process group ID. */
  readonly group: number;
}

interface Process extends Member {
  readonly parent: number;
  /** Distinguishes processes that reuse a PID. */
  readonly startedAt: string;
  readonly marked: boolean;
}

/**
 * Tracks a command and its descendants, including those in other groups and sessions.
 *
 * @param marks - Environment variables unique to these processes, used to find orphans on Linux.
 * @returns a function that lists the running processes, oldest first, excluding zombies.
 */
export function findFamily(
  pid: number,
  marks: Readonly<Record<string, string>>,
): (scope: Scope) => readonly Member[] {
  const known = new Map<number, string>();
  const isKnown = (one: Process) =>
    known.has(one.pid) ? known.get(one.pid) === one.startedAt : one.pid === pid && known.size === 0;
  return (scope) => {
    const everybody = processes(marks);
    const ours = everybody.find((one) => one.pid === process.pid)?.group;
    const running = everybody.filter((one) => one.pid !== process.pid);
    const byPid = new Map(running.map((one) => [one.pid, one]));
    const belongs = (one: Process | undefined): boolean =>
      one !== undefined && (one.marked || isKnown(one) || belongs(byPid.get(one.parent)));
    const members = running.filter(belongs);
    for (const one of members) known.set(one.pid, one.startedAt);
    // The command normally leads its own process group. In a terminal it shares ours, so match either group.
    return scope === "all" ? members : members.filter(({ group }) => group === pid || group === ours);
  };
}

function processes(marks: Readonly<Record<string, string>>): Process[] {
  return process.platform === "linux" ? fromProc(marks) : fromPs();
}

function fromProc(marks: Readonly<Record<string, string>>): Process[] {
  const lines = Object.entries(marks).map(([name, value]) => `\0${name}=${value}\0`);
  return readdirSync("/proc")
    .filter((name) => /^\d+$/.test(name))
    .map(Number)
    .sort((one, other) => one - other)
    .flatMap((pid) => {
      try {
        const stat = readFileSync(`/proc/${pid}/stat`, "latin1");
        // The second field is the parenthesized program name, which can contain spaces and parentheses.
        const [state = "", parent, group, ...rest] = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
        const startedAt = rest[16] ?? "";
        return "ZX".includes(state)
          ? []
          : [{ pid, parent: Number(parent), group: Number(group), startedAt, marked: isMarked(pid, lines) }];
      } catch {
        // The process has exited.
        return [];
      }
    });
}

function isMarked(pid: number, lines: readonly string[]): boolean {
  if (lines.length === 0) return false;
  try {
    const environment = `\0${readFileSync(`/proc/${pid}/environ`, "utf8")}`;
    return lines.every((line) => environment.includes(line));
  } catch {
    // The process belongs to another user.
    return false;
  }
}

function fromPs(): Process[] {
  const list = execFileSync("ps", ["-A", "-o", "pid=,ppid=,pgid=,stat=,lstart="], { encoding: "utf8" });
  return list.split("\n").flatMap((line) => {
    const [, pid, parent, group, state = "", startedAt = ""] =
      /^\s*(\d+)\s+(\d+)\s+(\d+)\s+(\S+)\s+(.*)$/.exec(line) ?? [];
    if (pid === undefined || state.startsWith("Z")) return [];
    return [{ pid: Number(pid), parent: Number(parent), group: Number(group), startedAt, marked: false }];
  });
}
