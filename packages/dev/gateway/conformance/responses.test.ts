import { expect, it } from "vitest";
import type { Answer } from "../test-client.ts";
import { onEveryEngine } from "./engines.ts";

const BASE64 = { "Upstash-Encoding": "base64" };
const NO_SCRIPT = "NOSCRIPT No matching script. Please use EVAL.";
const SET = ["SET", "key", "value"];

/** Recursively base64-encodes every string. */
const encoded = (result: unknown): unknown =>
  Array.isArray(result)
    ? result.map(encoded)
    : typeof result === "string"
      ? Buffer.from(result).toString("base64")
      : result;
const lua = (source: string) => ["EVAL", source, "0"];

onEveryEngine(
  "REST responses",
  (server) => {
    it("have JSON, its content type and a new sync token with every status", async () => {
      const answers: Answer[] = await Promise.all([
        server.wire.run("PING"),
        server.wire.run("NO-SUCH-COMMAND"),
        server.wire.run("SELECT", "1"),
        server.wire.ask("/", { body: "no json" }),
        server.wire.ask("/no/such/path"),
        server.wire.as("wrong").run("PING"),
        server.wire.ask("/ping", { method: "DELETE" }),
        server.wire.pipeline([["PING"], ["NO-SUCH-COMMAND"]]),
        server.wire.pipeline("no json"),
        server.wire.multiExec([["PING"]]),
        server.wire.multiExec([["NO-SUCH-COMMAND"]]),
        server.wire.ask("/", { body: ["ECHO", "x".repeat(2 ** 20)] }),
      ]);
      expect(answers.map(({ status }) => status)).toEqual([
        200, 400, 400, 400, 400, 401, 405, 200, 400, 200, 400, 400,
      ]);
      for (const { headers, json } of answers) {
        expect(headers.get("content-type")).toMatch(/^application\/json/);
        expect(json).toBeTypeOf("object");
      }
      const tokens = answers.map(({ headers }) => headers.get("upstash-sync-token"));
      expect(tokens).not.toContain(null);
      expect(new Set(tokens).size).toBe(tokens.length);
    });

    it.each<[readonly string[], unknown]>([
      ["GET none".split(" "), null],
      ["LPOP none 2".split(" "), null],
      ["LRANGE none 0 -1".split(" "), []],
      ["GET text".split(" "), "12"],
      ["TYPE text".split(" "), "string"],
      ["ZRANGE scores 0 -1 WITHSCORES".split(" "), ["a", "99.5", "b", "1e+20"]],
      ["ZSCORE scores b".split(" "), "1e+20"],
      ["HGETALL hash".split(" "), ["a", "1", "b", "Grüße"]],
      ["SCAN 0 MATCH t*".split(" "), ["0", ["text"]]],
      ["XRANGE stream - +".split(" "), [["1-1", ["field", "value"]]]],
      [
        lua("return {1, {2, {'three', {}}}, false, true, 3.9, '-3'}"),
        [1, [2, ["three", []]], null, 1, 3, "-3"],
      ],
      [lua("return redis.status_reply('42')"), "42"],
      [lua("return {redis.status_reply('OK'), 'OK', {'OK'}}"), ["OK", "OK", ["OK"]]],
      ["ECHO ?>?>".split(" "), "?>?>"],
      ["ECHO ".split(" "), ""],
    ])("to %j have the type as in RESP2, and can have strings in base64", async (command, result) => {
      await server.wire.pipeline([
        ["SET", "text", "12"],
        ["ZADD", "scores", "99.5", "a", "1e20", "b"],
        ["HSET", "hash", "a", "1", "b", "Grüße"],
        ["XADD", "stream", "1-1", "field", "value"],
      ]);
      expect((await server.wire.run(...command)).json).toEqual({ result });
      expect((await server.wire.run64(...command)).json).toEqual({ result: encoded(result) });
    });

    it("never encode an OK that is the whole result, since clients do not decode it", async () => {
      expect((await server.wire.run64(...SET)).json).toEqual({ result: "OK" });
      const items = [{ result: "OK" }, { result: encoded("value") }];
      expect((await server.wire.pipeline([SET, ["GET", "key"]], BASE64)).json).toEqual(items);
      expect((await server.wire.multiExec([SET, ["GET", "key"]], BASE64)).json).toEqual(items);
    });

    it("have integers as JSON numbers, exact to 64 bits", async () => {
      const bits = ["BITFIELD", "bits", "SET", "i64", "0", "-9223372036854775808", "GET", "i64", "0"];
      expect((await server.wire.run(...bits)).text).toBe('{"result":[0,-9223372036854775808]}');
      expect((await server.wire.run("INCRBY", "big", "9223372036854775807")).text).toBe(
        '{"result":9223372036854775807}',
      );
    });

    it("without base64 have U+FFFD for invalid bytes", async () => {
      await server.wire.ask("/set/key", { body: Uint8Array.of(0x61, 0xff, 0xc3, 0xa9) });
      expect((await server.wire.run("GET", "key")).json).toEqual({ result: "a\ufffdé" });
    });

    it("can be the bytes that a TCP client would read", async () => {
      const resp2 = async (path: string, body: unknown): Promise<string> =>
        (await server.wire.fetch(path, { body, headers: { "Upstash-Response-Format": "resp2" } })).text();
      expect(await resp2("/", ["SET", "key", "é"])).toBe("+OK\r\n");
      expect(await resp2("/", ["INCRBY", "n", "9223372036854775807"])).toBe(":9223372036854775807\r\n");
      expect(await resp2("/", lua("return redis.status_reply('42')"))).toBe("+42\r\n");
      expect(await resp2("/", ["MGET", "key", "none"])).toBe("*2\r\n$2\r\né\r\n$-1\r\n");
      expect(await resp2("/pipeline", [["PING"], ["INCR", "key"], ["ECHO", "x"]])).toBe(
        "+PONG\r\n-ERR value is not an integer or out of range\r\n$1\r\nx\r\n",
      );
    });

    it.each([
      [["LPUSH", "key", "x"], "WRONGTYPE Operation against a key holding the wrong kind of value"],
      [["INCR", "key"], "ERR value is not an integer or out of range"],
      [lua("return redis.error_reply('MYCODE went wrong')"), "MYCODE went wrong"],
      [["SET", "key"], "ERR wrong number of arguments for 'set' command"],
      [["EVALSHA", "0".repeat(40), "0"], NO_SCRIPT],
      [["evalsha_ro", "0".repeat(40), "0"], NO_SCRIPT],
      [["NO-SUCH-COMMAND", "x"], expect.stringMatching(/^ERR unknown command 'NO-SUCH-COMMAND'/)],
      [["WATCH", "key"], expect.stringMatching(/^ERR Command is not available/)],
    ])("to %j have the server's text as the error, and the other commands run", async (command, error) => {
      await server.wire.run(...SET);
      const { status, json } = await server.wire.run(...command);
      expect([status, json]).toStrictEqual([400, { error }]);
      expect((await server.wire.run64(...command)).json, "never in base64").toEqual({ error });
      const batch = await server.wire.pipeline([command, ["GET", "key"], ["GET", "none"]]);
      expect([batch.status, batch.json]).toStrictEqual([
        200,
        [{ error }, { result: "value" }, { result: null }],
      ]);
    });

    it("do not fail the next request if they are sent before the body was read", async () => {
      // After a connection failure, clients resend everything up to five times.
      const large = { body: ["ECHO", "x".repeat(2 ** 21)] };
      for (let i = 0; i < 10; i++) {
        expect((await server.wire.ask("/", large)).json).toEqual({
          error: expect.stringMatching(/^ERR max request size exceeded/),
        });
        expect((await server.wire.as("wrong").ask("/", large)).status).toBe(401);
        expect((await server.wire.run("PING")).json).toEqual({ result: "PONG" });
      }
    });
  },
  { maxRequestBytes: 2 ** 20 },
);

onEveryEngine("REST transactions", (server) => {
  it("answer one result per command, which is the error if it fails while it runs", async () => {
    const commands = [
      SET,
      ["INCR", "key"],
      ["EVALSHA", "0".repeat(40), "0"],
      ["APPEND", "key", "!"],
      ["GET", "none"],
    ];
    const { status, json } = await server.wire.multiExec(commands);
    expect(status).toBe(200);
    expect(json).toStrictEqual([
      { result: "OK" },
      { error: "ERR value is not an integer or out of range" },
      { error: NO_SCRIPT },
      { result: 6 },
      { result: null },
    ]);
  });

  it("run no command of another request in between", async () => {
    const writers = Array.from({ length: 40 }, (_, i) =>
      server.wire.multiExec([
        ["SET", "key", `${i}`],
        ["APPEND", "log", "."],
        ["GET", "key"],
      ]),
    );
    const intruders = Array.from({ length: 40 }, (_, i) =>
      i % 2 ? server.wire.run(...SET) : server.wire.pipeline([SET, ["PING"]]),
    );
    await Promise.all(intruders);
    for (const [i, { json }] of (await Promise.all(writers)).entries())
      expect((json as unknown[])[2]).toEqual({ result: `${i}` });
  });

  it.each([
    [["NO-SUCH-COMMAND", "x"], /^ERR unknown command/],
    [["GET"], /^ERR wrong number of arguments/],
    [["WATCH", "key"], /^ERR Command is not available/],
  ])("with %j, which cannot be queued, answer 400 and run nothing", async (command, text) => {
    for (let i = 0; i < 5; i++) {
      const { status, json } = await server.wire.multiExec([SET, command, ["SET", "other", "value"]]);
      expect([status, json]).toStrictEqual([400, { error: expect.stringMatching(text) }]);
    }
    const next = await server.wire.multiExec([["GET", "key"], ["PING"]]);
    expect(next.json).toEqual([{ result: null }, { result: "PONG" }]);
  });
});
