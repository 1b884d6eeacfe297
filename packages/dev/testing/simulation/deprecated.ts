import type { CommandTable } from "../../gateway/commands.ts";
import type { Argument } from "../../gateway/engine/connection.ts";
import { readCommands, readTarget } from "../../gateway/http/body.ts";
import { RequestProblem } from "../../gateway/http/context.ts";
import { answerOf, errorBody, type Reply } from "../../gateway/reply.ts";
import { disturbed, readOutcome } from "../../gateway/scripts/disturbed.ts";
import type { FindScriptFault } from "../../gateway/scripts/disturber.ts";
import { KeyLocking, sha1 } from "../../gateway/scripts/key-locking.ts";
import type { ReadRequest } from "../fetch-request.ts";

/** Sends `sent` in the place of the client's `args`, and reports what `replyTo` makes of the server's reply. */
type Send = (sent: readonly Argument[], args: readonly string[], replyTo: (reply: Reply) => Reply) => Reply;

const NO_SCRIPT = new Error("NOSCRIPT No matching script. Please use EVAL.");

/** The server's `carryOut`, which returns its answer at once. The gateway's executor cannot, since it awaits replies. */
export function createCarryOut(
  table: CommandTable,
  withStops: (inScripts: FindScriptFault | undefined) => FindScriptFault,
  send: Send,
) {
  const keyLocking = new KeyLocking(table, true, { strictKeyLocking: false });
  const sources = new Map<string, Argument>();

  function run(command: Parameters<KeyLocking["prepare"]>[0], find: FindScriptFault): Reply {
    const args = command.args.map(String);
    const prepared = keyLocking.prepare(command);
    if (prepared.source !== undefined) sources.set(sha1(prepared.source), prepared.source);
    const fault = command.name.startsWith("eval") ? find(args) : undefined;
    if (!fault) return send(prepared.args, args, prepared.reply ?? ((reply) => reply));
    // Faults are added to the source. If only its digest is known, the client has to send it.
    const source = prepared.source ?? sources.get(String(prepared.args[1]));
    if (source === undefined) return NO_SCRIPT;
    return send(["EVAL", disturbed(source, fault, true), ...prepared.args.slice(2)], args, (reply) => {
      const read = readOutcome(reply);
      fault.ended(read?.outcome);
      return read ? read.reply : reply;
    });
  }

  return ({ url, method, body, resend }: ReadRequest, stopAfter?: number | FindScriptFault) => {
    const find = withStops(
      typeof stopAfter === "number"
        ? () => ({ afterCalls: stopAfter, refusesPublish: false, ended() {} })
        : stopAfter,
    );
    try {
      const target = readTarget(url.replace(/^\w+:\/\/[^/?#]+/, ""));
      const { kind, commands } = readCommands(target, method === "GET" ? undefined : body);
      const replies = commands.map((command) => run(command, find));
      const encoding = new Headers(resend.headers).get("upstash-encoding") === "base64" ? "base64" : "utf8";
      const answer = answerOf(kind, replies, { resp2: false, encoding });
      return { status: answer.status, body: String(answer.body) };
    } catch (error) {
      if (!(error instanceof RequestProblem)) throw error;
      return { status: error.status, body: errorBody(error.message) };
    }
  };
}
