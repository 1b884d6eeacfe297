import { type Check, problemFinding, serverErrorFinding, successFinding } from "../checks-and-findings.ts";
import { evalScript } from "../database-client.ts";

/** Allocates and retains ARGV[1] distinct 1 kB strings. */
const ALLOCATE_SCRIPT = `
local padding, kept = string.rep('x', 996), {}
for i = 1, tonumber(ARGV[1]) do kept[i] = padding .. (1000 + i) end
return #kept
`;

/**
 * How much script memory each of these operations needs, assuming that the interpreter frees nothing during a script:
 *
 * 1. Acquiring a free lock (with a 10x margin).
 * 2. `acquireAll` with 100 locks.
 * 3. A transaction with 1,000 writes.
 *
 * `cure` is the advice to show if the server allows less.
 */
const MEMORY_REQUIREMENTS = [
  { kB: 100, severity: "error", cure: "Any lock may fail. Raise the server's script memory limit." },
  {
    kB: 1400,
    severity: "warning",
    cure: "Keep transactions well below 1,000 writes, and acquireAll well below 100 locks.",
  },
  { kB: 2500, severity: "warning", cure: "Keep transactions well below 1,000 writes." },
] as const;

/** Upstash limits script memory but doesn't document the limit or its error. */
export const scriptMemoryCheck: Check = {
  id: "script-memory",
  optional: true,
  async run(context) {
    const allocate = (kB: number) =>
      evalScript(context, ALLOCATE_SCRIPT, [context.key("unused")], [String(kB)]);
    // Rule out errors unrelated to memory.
    const baselineReply = await allocate(0);
    if ("error" in baselineReply)
      return serverErrorFinding(context.namespace, "warning", baselineReply.error);
    let bytes = 0;
    for (const { kB, severity, cure } of MEMORY_REQUIREMENTS) {
      const reply = await allocate(kB);
      if ("error" in reply)
        return problemFinding(severity, `a script could not allocate ${kB / 1000} MB: ${reply.error}`, cure, {
          bytes,
        });
      bytes = kB * 1000;
    }
    return successFinding(`at least ${bytes / 1_000_000} MB, enough for the largest script`, { bytes });
  },
};
