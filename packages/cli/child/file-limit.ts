import { readFileSync } from "node:fs";

/**
 * Returns the command's open file limit (`ulimit -n`) if it's lower than ours. Node raises its own limit at startup,
 * and child processes would inherit that. Our parent still has the original limit, but only Linux exposes it.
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
