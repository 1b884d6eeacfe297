import type { IncomingMessage } from "node:http";
import { json } from "node:stream/consumers";
import { Redis } from "ioredis";
import { afterAll, beforeAll, beforeEach } from "vitest";
import { startRedisServer } from "../../packages/dev/testing/node/index.ts";
import { serve } from "./http-server.ts";

// Imitates serverless-redis-http (SRH), the self-hosted REST server that Upstash recommends for local development.
// Unlike the gateway, it has no event streams, spreads commands over a pool of connections, and reports its own
// failures as JSON errors that don't look like Redis's.

const TOKEN = "token-of-the-proxy";
const POOL_SIZE = 3;
const ENDPOINT_PATHS = ["/", "/pipeline", "/multi-exec"];

type Command = readonly string[];
type CommandResult = { readonly result: unknown } | { readonly error: string };
type HttpResponse = readonly [status: number, body?: unknown];

export interface MockRestServer extends AsyncDisposable {
  readonly url: string;
  readonly token: string;
  /** Every command received, including rejected ones, exactly as it was sent. */
  readonly received: (readonly unknown[])[];
  /** While true, commands get HTTP 500, as they do while Redis restarts. */
  isRedisDown: boolean;
  /**
   * Makes the next matching command share a connection with another client. A plain command lands in that client's
   * transaction, so its reply is `QUEUED`. A transaction gets that client's command, so its reply has an extra row.
   *
   * @param endCommand - How the other client ends its transaction. After `DISCARD`, a plain command hasn't run.
   */
  collideNext(matchesCommand: (command: Command) => boolean, endCommand?: "EXEC" | "DISCARD"): void;
}

export async function startMockRestServer(): Promise<MockRestServer> {
  await using stack = new AsyncDisposableStack();
  const { url: redisUrl } = stack.use(await startRedisServer());
  const pool = Array.from({ length: POOL_SIZE }, () =>
    stack.adopt(new Redis(redisUrl), (connection) => connection.disconnect()),
  );
  let nextConnectionIndex = 0;
  let transactionEndCommand = "EXEC";
  let shouldCollide: ((command: Command) => boolean) | undefined;

  /** Writes the commands to the next connection all at once, so only `collideNext` causes a collision. */
  function send(...commands: Command[]): Promise<CommandResult[]> {
    const connection = pool[nextConnectionIndex++ % POOL_SIZE] as Redis;
    const results = commands.map(([name = "", ...args]) =>
      // In upper case, ioredis doesn't recognize a command, so it leaves the arguments and the reply unchanged.
      connection.callBuffer(name.toUpperCase(), ...args).then(
        (result) => ({ result }),
        (error: Error) => ({ error: error.message }),
      ),
    );
    return Promise.all(results);
  }

  function consumeCollision(command: Command): boolean {
    if (!shouldCollide?.(command)) return false;
    shouldCollide = undefined;
    return true;
  }

  async function runCommand(command: Command): Promise<CommandResult> {
    if (!consumeCollision(command)) return (await send(command))[0] as CommandResult;
    return (await send(["MULTI"], command, [transactionEndCommand]))[1] as CommandResult;
  }

  async function runCommands(path: string, commands: Command[]): Promise<CommandResult | CommandResult[]> {
    if (path === "/multi-exec") {
      const otherClientCommands = commands.some(consumeCollision) ? [["PING"]] : [];
      const commandResult = (await send(["MULTI"], ...otherClientCommands, ...commands, ["EXEC"])).at(
        -1,
      ) as CommandResult;
      return "error" in commandResult
        ? commandResult
        : (commandResult.result as unknown[]).map((result) => ({ result }));
    }
    const results: CommandResult[] = [];
    for (const command of commands) results.push(await runCommand(command));
    return path === "/" ? (results[0] as CommandResult) : results;
  }

  async function handleRequest(request: IncomingMessage): Promise<HttpResponse> {
    const { method, url: path = "", headers } = request;
    if (method === "POST" && headers["content-type"] !== "application/json")
      return [400, { error: "The content type must be application/json." }];
    if (method !== "POST" || !ENDPOINT_PATHS.includes(path))
      return [404, { error: "SRH: Endpoint not found. SRH might not support this feature yet." }];
    const body = await json(request);
    const commands = (path === "/" ? [body] : body) as Command[];
    restServer.received.push(...commands);
    if (!headers.authorization) return [400, { error: "Missing/Invalid authorization header" }];
    if (headers.authorization !== `Bearer ${TOKEN}`) return [401, { error: "Invalid token" }];
    if (restServer.isRedisDown)
      return [
        500,
        { error: "SRH: Unable to connect to the Redis server. See SRH logs for more information." },
      ];
    const results = await runCommands(path, commands);
    const encode = (commandResult: CommandResult) =>
      "error" in commandResult
        ? commandResult
        : { result: toJson(commandResult.result, headers["upstash-encoding"] === "base64") };
    return Array.isArray(results)
      ? [200, results.map(encode)]
      : ["error" in results ? 400 : 200, encode(results)];
  }

  const { url } = stack.use(
    await serve(async (request, response) => {
      const [status, body] = await handleRequest(request).catch((): HttpResponse => [500]);
      response.writeHead(status, { "content-type": "application/json" }).end(JSON.stringify(body));
    }),
  );
  const resources = stack.move();
  const restServer: MockRestServer = {
    url,
    token: TOKEN,
    received: [],
    isRedisDown: false,
    collideNext(matchesCommand, endCommand = "EXEC") {
      transactionEndCommand = endCommand;
      shouldCollide = matchesCommand;
    },
    [Symbol.asyncDispose]: () => resources.disposeAsync(),
  };
  return restServer;
}

/** @throws TypeError if a reply must be sent as text but isn't UTF-8. SRH then responds with an empty 500. */
function toJson(reply: unknown, isBase64: boolean): unknown {
  if (Array.isArray(reply)) return reply.map((item) => toJson(item, isBase64));
  if (!Buffer.isBuffer(reply)) return reply;
  if (isBase64) return reply.toString("base64");
  return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(reply);
}

/** Runs one server for a test file. Each test starts with Redis up and nothing received. */
export function useMockRestServer(): () => MockRestServer {
  let restServer: MockRestServer;
  beforeAll(async () => {
    restServer = await startMockRestServer();
  });
  beforeEach(() => {
    restServer.isRedisDown = false;
    restServer.received.length = 0;
  });
  afterAll(() => restServer?.[Symbol.asyncDispose]());
  return () => restServer;
}
