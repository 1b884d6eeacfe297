import { readFileSync } from "node:fs";

/**
 * Returns the open file limit (`ulimit -n`) from before Node started, if it's lower than the current limit. Node raises
 * the limit at startup, and the command shouldn't inherit the raised value. The original limit is read from our parent
 * process, which is only possible on Linux.
 */
export function inheritedFileLimit(): number | undefined {
  const parentLimit = readOpenFileLimit(process.ppid);
  const ownLimit = readOpenFileLimit(process.pid);
  return parentLimit !== undefined && ownLimit !== undefined && parentLimit < ownLimit
    ? parentLimit
    : undefined;
}

function readOpenFileLimit(pid: number): number | undefined {
  try {
    const softLimit = /^Max open files\s+(\d+|unlimited)/m.exec(
      readFileSync(`/proc/${pid}/limits`, "utf8"),
    )?.[1];
    return softLimit === "unlimited" ? Number.POSITIVE_INFINITY : Number(softLimit);
  } catch {
    return undefined;
  }
}
