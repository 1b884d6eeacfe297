import type { IncomingMessage } from "node:http";
import { json } from "node:stream/consumers";
import { Redis } from "ioredis";
import { afterAll, beforeAll, beforeEach } from "vitest";
import { startRedisServer } from "../../packages/dev/testing/node/index.ts";
import { serve } from "./serve.ts";

// Imitates serverless-redis-http (SRH), the self-hosted REST server that Upstash recommends for local development.
// Unlike the gateway, it has no event streams, spreads commands over a pool of connections, and reports its own
// failures as JSON errors that don't look like Redis's.

const TOKEN = "token-of-the-proxy";
const POOL_SIZE = 3;
const PATHS = ["/", "/pipeline", "/multi-exec"];

type Command = readonly string[];
type Row = { readonly result: unknown } | { readonly error: string };
type Answer = readonly [status: number, body?: unknown];

export interface Srh extends AsyncDisposable {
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
   * @param ending - How the other client ends its transaction. After `DISCARD`, a plain command hasn't run.
   */
  collideNext(matches: (command: Command) => boolean, ending?: "EXEC" | "DISCARD"): void;
}

export async function startSrh(): Promise<Srh> {
  await using stack = new AsyncDisposableStack();
  const { url: redisUrl } = stack.use(await startRedisServer());
  const pool = Array.from({ length: POOL_SIZE }, () =>
    stack.adopt(new Redis(redisUrl), (connection) => connection.disconnect()),
  );
  let turn = 0;
  let otherEnding = "EXEC";
  let shouldCollide: ((command: Command) => boolean) | undefined;

  /** Writes the commands to the next connection all at once, so only `collideNext` causes a collision. */
  function send(...commands: Command[]): Promise<Row[]> {
    const connection = pool[turn++ % POOL_SIZE] as Redis;
    const rows = commands.map(([name = "", ...args]) =>
      // In upper case, ioredis doesn't recognize a command, so it leaves the arguments and the reply unchanged.
      connection.callBuffer(name.toUpperCase(), ...args).then(
        (result) => ({ result }),
        (error: Error) => ({ error: error.message }),
      ),
    );
    return Promise.all(rows);
  }

  function collides(command: Command): boolean {
    if (!shouldCollide?.(command)) return false;
    shouldCollide = undefined;
    return true;
  }

  async function run(command: Command): Promise<Row> {
    if (!collides(command)) return (await send(command))[0] as Row;
    return (await send(["MULTI"], command, [otherEnding]))[1] as Row;
  }

  async function runAll(path: string, commands: Command[]): Promise<Row | Row[]> {
    if (path === "/multi-exec") {
      const foreign = commands.some(collides) ? [["PING"]] : [];
      const row = (await send(["MULTI"], ...foreign, ...commands, ["EXEC"])).at(-1) as Row;
      return "error" in row ? row : (row.result as unknown[]).map((result) => ({ result }));
    }
    const rows: Row[] = [];
    for (const command of commands) rows.push(await run(command));
    return path === "/" ? (rows[0] as Row) : rows;
  }

  async function answer(request: IncomingMessage): Promise<Answer> {
    const { method, url: path = "", headers } = request;
    if (method === "POST" && headers["content-type"] !== "application/json")
      return [400, { error: "The content type must be application/json." }];
    if (method !== "POST" || !PATHS.includes(path))
      return [404, { error: "SRH: Endpoint not found. SRH might not support this feature yet." }];
    const body = await json(request);
    const commands = (path === "/" ? [body] : body) as Command[];
    srh.received.push(...commands);
    if (!headers.authorization) return [400, { error: "Missing/Invalid authorization header" }];
    if (headers.authorization !== `Bearer ${TOKEN}`) return [401, { error: "Invalid token" }];
    if (srh.isRedisDown)
      return [
        500,
        { error: "SRH: Unable to connect to the Redis server. See SRH logs for more information." },
      ];
    const rows = await runAll(path, commands);
    const encode = (row: Row) =>
      "error" in row ? row : { result: toJson(row.result, headers["upstash-encoding"] === "base64") };
    return Array.isArray(rows) ? [200, rows.map(encode)] : ["error" in rows ? 400 : 200, encode(rows)];
  }

  const { url } = stack.use(
    await serve(async (request, response) => {
      const [status, body] = await answer(request).catch((): Answer => [500]);
      response.writeHead(status, { "content-type": "application/json" }).end(JSON.stringify(body));
    }),
  );
  const owned = stack.move();
  const srh: Srh = {
    url,
    token: TOKEN,
    received: [],
    isRedisDown: false,
    collideNext(matches, ending = "EXEC") {
      otherEnding = ending;
      shouldCollide = matches;
    },
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
  };
  return srh;
}

/** @throws TypeError if a reply must be sent as text but isn't UTF-8. SRH then responds with an empty 500. */
function toJson(reply: unknown, isBase64: boolean): unknown {
  if (Array.isArray(reply)) return reply.map((each) => toJson(each, isBase64));
  if (!Buffer.isBuffer(reply)) return reply;
  if (isBase64) return reply.toString("base64");
  return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(reply);
}

/** Runs one server for a test file. Each test starts with Redis up and nothing received. */
export function testSrh(): () => Srh {
  let srh: Srh;
  beforeAll(async () => {
    srh = await startSrh();
  });
  beforeEach(() => {
    srh.isRedisDown = false;
    srh.received.length = 0;
  });
  afterAll(() => srh?.[Symbol.asyncDispose]());
  return () => srh;
}
