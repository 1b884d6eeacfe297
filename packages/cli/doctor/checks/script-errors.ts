import { evaluate, readResult } from "../database.ts";
import { type Check, problem, success } from "../finding.ts";

/** Lets a command fail that writes nothing. Returns "error" for an error as Redis has it, or else the reply's type. */
const SCRIPT = `
local reply = redis.pcall('SET', KEYS[1], '', 'PX', 'no number')
if type(reply) == 'table' and reply.err then return 'error' end
return type(reply)
`;

/**
 * Scripts ask for the reply of success where there is only one. But GET and the commands of a transaction may succeed
 * with any text or with nothing, so an error in such a form would pass for a value, or for a missing key.
 */
export const scriptErrors: Check = {
  id: "script-errors",
  optional: true,
  needsConnection: true,
  async run(context) {
    const form = readResult(await evaluate(context, SCRIPT, [context.key("failing")]));
    if (form === "error") return success("scripts can tell an error from a value");
    return problem(
      "error",
      `redis.pcall returns an error as a plain ${form}`,
      "Use Redis 6.2 or newer, or Valkey: here a failed read or write can pass for a success.",
    );
  },
};
