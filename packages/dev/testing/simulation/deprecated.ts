import { buildResponse, errorBody, type Reply } from "../../gateway/encode-reply.ts";
import type { CommandTable } from "../../gateway/engine/command-table.ts";
import type { CommandArgument } from "../../gateway/engine/redis-connection.ts";
import { HttpError } from "../../gateway/http/http-error.ts";
import { parseRequestUrl, readCommands } from "../../gateway/http/parse-request.ts";
import { KeyLockingEmulator, sha1 } from "../../gateway/scripts/emulate-key-locking-flag.ts";
import type { FindScriptFault } from "../../gateway/scripts/fault-injector.ts";
import { unwrapScriptReply, wrapWithFaults } from "../../gateway/scripts/lua-fault-wrapper.ts";
import type { BufferedRequest } from "../buffer-fetch-request.ts";

interface HttpResponse {
  readonly status: number;
  readonly body: string;
}

// Most earlier builds of `carryOut` returned the response directly, but one returned a promise. This type supports
// both.
/** A response that also works as a promise of itself. */
export type ThenableResponse = HttpResponse & Promise<HttpResponse | undefined>;

interface CarryOutDependencies {
  readonly table: CommandTable;
  readonly time: { entered(): void };
  isDown(): boolean;
  withPlannedStops(findScriptFault: FindScriptFault | undefined): FindScriptFault;
  execute(request: BufferedRequest, findScriptFault?: FindScriptFault): Promise<HttpResponse | undefined>;
  /**
   * Runs the command `sentArgs`, and returns its reply after passing it through `mapReply`. Command listeners see that
   * reply with the client's original `args`.
   */
  send(
    sentArgs: readonly CommandArgument[],
    args: readonly string[],
    mapReply: (reply: Reply) => Reply,
  ): Reply;
}

const TRANSACTION_PATH = /\/multi-exec\/?(?:\?|$)/;
const NO_SCRIPT_ERROR = new Error("NOSCRIPT No matching script. Please use EVAL.");

/** The deprecated `carryOut` method is synchronous, so it can't use the gateway's asynchronous executor. */
export function createCarryOut({
  table,
  time,
  isDown,
  withPlannedStops,
  execute,
  send,
}: CarryOutDependencies) {
  const keyLocking = new KeyLockingEmulator(table, true, { strictKeyLocking: false });
  const scriptSources = new Map<string, CommandArgument>();

  function runCommand(
    command: Parameters<KeyLockingEmulator["prepare"]>[0],
    findFault: FindScriptFault,
  ): Reply {
    const args = command.args.map(String);
    const preparedCommand = keyLocking.prepare(command);
    if (preparedCommand.source !== undefined)
      scriptSources.set(sha1(preparedCommand.source), preparedCommand.source);
    const fault = command.name.startsWith("eval") ? findFault(args) : undefined;
    if (!fault) return send(preparedCommand.args, args, preparedCommand.reply ?? ((reply) => reply));
    // Faults are injected into the script source. If only the digest is known, the client must send the source.
    const source = preparedCommand.source ?? scriptSources.get(String(preparedCommand.args[1]));
    if (source === undefined) return NO_SCRIPT_ERROR;
    return send(
      ["EVAL", wrapWithFaults(source, fault, true), ...preparedCommand.args.slice(2)],
      args,
      (reply) => {
        const decodedReply = unwrapScriptReply(reply);
        fault.ended(decodedReply?.outcome);
        return decodedReply ? decodedReply.reply : reply;
      },
    );
  }

  function executeSync(request: BufferedRequest, afterCalls: number | undefined): HttpResponse {
    const { url, method, body, resend } = request;
    const findFault = withPlannedStops(
      afterCalls === undefined ? undefined : () => ({ afterCalls, refusesPublish: false, ended() {} }),
    );
    try {
      const requestTarget = parseRequestUrl(url.replace(/^\w+:\/\/[^/?#]+/, ""));
      const { kind, commands } = readCommands(requestTarget, method === "GET" ? undefined : body);
      const replies = commands.map((command) => runCommand(command, findFault));
      const encoding = new Headers(resend.headers).get("upstash-encoding") === "base64" ? "base64" : "utf8";
      const response = buildResponse(kind, replies, { resp2: false, encoding });
      return { status: response.status, body: String(response.body) };
    } catch (error) {
      if (!(error instanceof HttpError)) throw error;
      return { status: error.status, body: errorBody(error.message) };
    }
  }

  function carryOut(request: BufferedRequest, stopAfter?: number | FindScriptFault) {
    // Pass fault functions and transactions to `execute`, which returns a promise. Callers that use either feature
    // expect a promise, because the only earlier build that supported these features returned one.
    if (typeof stopAfter === "function") return execute(request, stopAfter);
    if (stopAfter === undefined && TRANSACTION_PATH.test(request.url)) return execute(request);
    time.entered();
    return isDown() ? undefined : addPromiseMethods(executeSync(request, stopAfter));
  }
  return carryOut as (...args: Parameters<typeof carryOut>) => ThenableResponse;
}

/** The added methods aren't enumerable, so the response still equals a plain object. */
function addPromiseMethods(response: HttpResponse): HttpResponse {
  const promise = Promise.resolve({ ...response });
  for (const name of ["then", "catch", "finally"] as const)
    Object.defineProperty(response, name, { value: promise[name].bind(promise) });
  return response;
}
