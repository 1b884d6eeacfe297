import { expect, it } from "vitest";
import type { TestResponse } from "../test-client.ts";
import { describeEachEngine } from "./describe-each-engine.ts";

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

describeEachEngine(
  "gateway REST responses",
  (server) => {
    it("every response has a JSON body, a JSON content type, and a unique sync token, even for errors", async () => {
      const answers: TestResponse[] = await Promise.all([
        server.client.run("PING"),
        server.client.run("NO-SUCH-COMMAND"),
        server.client.run("SELECT", "1"),
        server.client.ask("/", { body: "no json" }),
        server.client.ask("/no/such/path"),
        server.client.as("wrong").run("PING"),
        server.client.ask("/ping", { method: "DELETE" }),
        server.client.pipeline([["PING"], ["NO-SUCH-COMMAND"]]),
        server.client.pipeline("no json"),
        server.client.multiExec([["PING"]]),
        server.client.multiExec([["NO-SUCH-COMMAND"]]),
        server.client.ask("/", { body: ["ECHO", "x".repeat(2 ** 20)] }),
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
    ])(
      "the result of %j keeps its RESP2 type, with strings base64-encoded on request",
      async (command, result) => {
        await server.client.pipeline([
          ["SET", "text", "12"],
          ["ZADD", "scores", "99.5", "a", "1e20", "b"],
          ["HSET", "hash", "a", "1", "b", "Grüße"],
          ["XADD", "stream", "1-1", "field", "value"],
        ]);
        expect((await server.client.run(...command)).json).toEqual({ result });
        expect((await server.client.runBase64(...command)).json).toEqual({ result: encoded(result) });
      },
    );

    it("a top-level OK result is never base64-encoded, because clients don't decode it", async () => {
      expect((await server.client.runBase64(...SET)).json).toEqual({ result: "OK" });
      const items = [{ result: "OK" }, { result: encoded("value") }];
      expect((await server.client.pipeline([SET, ["GET", "key"]], BASE64)).json).toEqual(items);
      expect((await server.client.multiExec([SET, ["GET", "key"]], BASE64)).json).toEqual(items);
    });

    it("64-bit integers are returned as JSON numbers without losing precision", async () => {
      const bits = ["BITFIELD", "bits", "SET", "i64", "0", "-9223372036854775808", "GET", "i64", "0"];
      expect((await server.client.run(...bits)).text).toBe('{"result":[0,-9223372036854775808]}');
      expect((await server.client.run("INCRBY", "big", "9223372036854775807")).text).toBe(
        '{"result":9223372036854775807}',
      );
    });

    it("invalid UTF-8 bytes are replaced with U+FFFD if base64 isn't requested", async () => {
      await server.client.ask("/set/key", { body: Uint8Array.of(0x61, 0xff, 0xc3, 0xa9) });
      expect((await server.client.run("GET", "key")).json).toEqual({ result: "a\ufffdé" });
    });

    it("the body is raw RESP2 if the request has Upstash-Response-Format: resp2", async () => {
      const resp2 = async (path: string, body: unknown): Promise<string> =>
        (await server.client.fetch(path, { body, headers: { "Upstash-Response-Format": "resp2" } })).text();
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
    ])(
      "the failing command %j returns its error message and doesn't stop the rest of a pipeline",
      async (command, error) => {
        await server.client.run(...SET);
        const { status, json } = await server.client.run(...command);
        expect([status, json]).toStrictEqual([400, { error }]);
        expect((await server.client.runBase64(...command)).json, "never in base64").toEqual({ error });
        const batch = await server.client.pipeline([command, ["GET", "key"], ["GET", "none"]]);
        expect([batch.status, batch.json]).toStrictEqual([
          200,
          [{ error }, { result: "value" }, { result: null }],
        ]);
      },
    );

    it("an error response sent before the request body is read doesn't break the next request", async () => {
      // After a connection failure, clients resend everything up to five times.
      const large = { body: ["ECHO", "x".repeat(2 ** 21)] };
      for (let i = 0; i < 10; i++) {
        expect((await server.client.ask("/", large)).json).toEqual({
          error: expect.stringMatching(/^ERR max request size exceeded/),
        });
        expect((await server.client.as("wrong").ask("/", large)).status).toBe(401);
        expect((await server.client.run("PING")).json).toEqual({ result: "PONG" });
      }
    });
  },
  { maxRequestBytes: 2 ** 20 },
);

describeEachEngine("a gateway transaction (/multi-exec)", (server) => {
  it("returns one result per command, with an error for each command that fails at run time", async () => {
    const commands = [
      SET,
      ["INCR", "key"],
      ["EVALSHA", "0".repeat(40), "0"],
      ["APPEND", "key", "!"],
      ["GET", "none"],
    ];
    const { status, json } = await server.client.multiExec(commands);
    expect(status).toBe(200);
    expect(json).toStrictEqual([
      { result: "OK" },
      { error: "ERR value is not an integer or out of range" },
      { error: NO_SCRIPT },
      { result: 6 },
      { result: null },
    ]);
  });

  it("isn't interleaved with commands from concurrent requests", async () => {
    const writers = Array.from({ length: 40 }, (_, i) =>
      server.client.multiExec([
        ["SET", "key", `${i}`],
        ["APPEND", "log", "."],
        ["GET", "key"],
      ]),
    );
    const intruders = Array.from({ length: 40 }, (_, i) =>
      i % 2 ? server.client.run(...SET) : server.client.pipeline([SET, ["PING"]]),
    );
    await Promise.all(intruders);
    for (const [i, { json }] of (await Promise.all(writers)).entries())
      expect((json as unknown[])[2]).toEqual({ result: `${i}` });
  });

  it.each([
    [["NO-SUCH-COMMAND", "x"], /^ERR unknown command/],
    [["GET"], /^ERR wrong number of arguments/],
    [["WATCH", "key"], /^ERR Command is not available/],
  ])("fails with 400 and runs nothing if it contains %j, which can't be queued", async (command, text) => {
    for (let i = 0; i < 5; i++) {
      const { status, json } = await server.client.multiExec([SET, command, ["SET", "other", "value"]]);
      expect([status, json]).toStrictEqual([400, { error: expect.stringMatching(text) }]);
    }
    const next = await server.client.multiExec([["GET", "key"], ["PING"]]);
    expect(next.json).toEqual([{ result: null }, { result: "PONG" }]);
  });
});
