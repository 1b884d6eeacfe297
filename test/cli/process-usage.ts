import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { trackProcessTree } from "../../packages/cli/child/process-tree.ts";

// macOS has no /proc. On Linux, `ps` may be missing, and it rounds CPU time down to whole seconds.
const HAS_PROC = process.platform === "linux";

export function listDescendants(pid: number): number[] {
  const listProcesses = trackProcessTree(pid, {}, false);
  return listProcesses("all")
    .map((found) => found.pid)
    .filter((otherPid) => otherPid !== pid);
}

export function cpuTimeMs(pid: number): number {
  // `ps` prints a time such as 0:01.25.
  if (!HAS_PROC)
    return readPsField(pid, "time")
      .split(":")
      .reduce((ms, part) => ms * 60 + Number(part) * 1000, 0);
  // Fields 14 and 15 in proc(5) are in hundredths of a second.
  const fields = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ")[1]?.split(" ") ?? [];
  return (Number(fields[11]) + Number(fields[12])) * 10;
}

/** Peak resident memory on Linux. Elsewhere, only the current value is available. */
export function memoryKilobytes(pid: number): number {
  if (!HAS_PROC) return Number(readPsField(pid, "rss"));
  return Number(/^VmHWM:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1]);
}

function readPsField(pid: number, field: string): string {
  return execFileSync("ps", ["-o", `${field}=`, "-p", String(pid)], { encoding: "utf8" });
}
