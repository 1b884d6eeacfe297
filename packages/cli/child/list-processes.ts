import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";

export interface ProcessInfo {
  readonly pid: number;
  readonly parentPid: number;
  /** Process group ID. */
  readonly group: number;
  /** Session ID. Only Linux reports it, so elsewhere this is the group. */
  readonly session: number;
  /** The program's name, without arguments, which can contain secrets. */
  readonly name: string;
  /** Distinguishes processes that reuse a PID. */
  readonly startedAt: string;
}

/** A busy machine may never stop starting processes. */
const MAX_PROC_SCANS = 5;

/** Lists the machine's processes, except zombies. Returns none on Windows. */
export function listProcesses(): ProcessInfo[] {
  if (process.platform === "win32") return [];
  return process.platform === "linux" ? listFromProc() : listFromPs();
}

/** Returns `NAME=value` entries. Returns none if the process belongs to another user, or the system isn't Linux. */
export function readEnvironment(pid: number): string[] {
  try {
    return readFileSync(`/proc/${pid}/environ`, "utf8").split("\0");
  } catch {
    return [];
  }
}

function listFromProc(): ProcessInfo[] {
  const processByPid = new Map<number, ProcessInfo | undefined>();
  // A process can fork and exit between the listing and the read. Without another scan, both would be missed.
  for (let scans = 0; scans < MAX_PROC_SCANS; scans++) {
    const newPids = readdirSync("/proc")
      .filter((name) => /^\d+$/.test(name))
      .map(Number)
      .filter((pid) => !processByPid.has(pid));
    if (newPids.length === 0) break;
    for (const pid of newPids) processByPid.set(pid, readProcess(pid));
  }
  return [...processByPid.values()].filter((proc) => proc !== undefined).sort((a, b) => a.pid - b.pid);
}

function readProcess(pid: number): ProcessInfo | undefined {
  let stat: string;
  try {
    stat = readFileSync(`/proc/${pid}/stat`, "utf8");
  } catch {
    // The process has exited.
    return undefined;
  }
  // The second field is the parenthesized title, which can contain spaces and parentheses.
  const titleEnd = stat.lastIndexOf(")");
  const [state = "", parentPid, group, session, ...laterFields] = stat.slice(titleEnd + 2).split(" ");
  if ("ZX".includes(state)) return undefined;
  // Programs such as npm put their arguments in their title.
  const [name = ""] = stat.slice(stat.indexOf("(") + 1, titleEnd).split(/\s/);
  return {
    pid,
    parentPid: Number(parentPid),
    group: Number(group),
    session: Number(session),
    name,
    startedAt: laterFields[15] ?? "",
  };
}

function listFromPs(): ProcessInfo[] {
  const columns = ["pid", "ppid", "pgid", "stat", "lstart", "ucomm"].flatMap((name) => ["-o", `${name}=`]);
  // In the C locale, `lstart` has five words.
  const ps = spawnSync("ps", ["-A", ...columns], { encoding: "utf8", env: { ...process.env, LC_ALL: "C" } });
  if (ps.error) throw ps.error;
  return ps.stdout.split("\n").flatMap((line) => {
    const [pid, parentPid, group, state = "Z", ...words] = line.trim().split(/\s+/);
    if (state.startsWith("Z") || Number(pid) === ps.pid) return [];
    return {
      pid: Number(pid),
      parentPid: Number(parentPid),
      group: Number(group),
      session: Number(group),
      name: words[5] ?? "",
      startedAt: words.slice(0, 5).join(" "),
    };
  });
}
