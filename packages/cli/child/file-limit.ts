import { readFileSync } from "node:fs";

/**
 * Returns the open file limit (`ulimit -n`) from before Node started, if it's lower than the current limit. Node raises
 * the limit at startup, and the command shouldn't inherit the raised value. The original limit is read from our parent
 * process, which is only possible on Linux.
 */
export function inheritedFileLimit(): number | undefined {
  const given = readLimit(process.ppid);
  const own = readLimit(process.pid);
  return given !== undefined && own !== undefined && given < own ? given : undefined;
}

function readLimit(pid: number): number | undefined {
  try {
    const soft = /^Max open files\s+(\d+|unlimited)/m.exec(readFileSync(`/proc/${pid}/limits`, "utf8"))?.[1];
    return soft === "unlimited" ? Number.POSITIVE_INFINITY : Number(soft);
  } catch {
    return undefined;
  }
}
