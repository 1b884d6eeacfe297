import { type Check, problemFinding, successFinding } from "../checks-and-findings.ts";
import { evalScript, unwrapReply } from "../database-client.ts";

/** Runs a failing command that writes nothing. Returns "error" for a standard Redis error, or else the reply's type. */
const FAILING_COMMAND_SCRIPT = `
local reply = redis.pcall('SET', KEYS[1], '', 'PX', 'no number')
if type(reply) == 'table' and reply.err then return 'error' end
return type(reply)
`;

/**
 * Checks that `redis.pcall` returns errors as error tables.
 *
 * If a command has only one possible success reply, scripts check for that exact reply, so the error's format doesn't
 * matter. But GET and the commands in a transaction can succeed with any string or nil. For those, an error returned as
 * a string would look like a value, and one returned as nil would look like a missing key.
 */
export const scriptErrorsCheck: Check = {
  id: "script-errors",
  optional: true,
  needsConnection: true,
  async run(context) {
    const replyType = unwrapReply(
      await evalScript(context, FAILING_COMMAND_SCRIPT, [context.key("failing")]),
    );
    if (replyType === "error") return successFinding("scripts can distinguish errors from values");
    return problemFinding(
      "error",
      `redis.pcall returns an error as a plain ${replyType}`,
      "Use Redis 6.2 or newer, or Valkey. On this server, a failed read or write can look like a success.",
    );
  },
};
