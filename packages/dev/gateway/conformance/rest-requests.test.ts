import { describe, expect, it } from "vitest";
import { type RequestOptions, TEST_TOKEN } from "../test-client.ts";
import { describeEachEngine } from "./describe-each-engine.ts";

const hex = (bytes: Uint8Array | string): string => Buffer.from(bytes).toString("hex");
const SET = ["SET", "key", "value"];

describeEachEngine("gateway REST request handling", (server) => {
  /** Returns the stored bytes as hex. */
  const stored = async (key: string): Promise<string> => {
    const { json } = await server.client.runBase64("GET", key);
    return Buffer.from((json as { result: string }).result, "base64").toString("hex");
  };

  it("accepts the token in a Bearer header or a _token query parameter", async () => {
    expect((await server.client.run("PING")).json).toEqual({ result: "PONG" });
    const nameless = server.client.as(undefined);
    expect((await nameless.ask(`/?_token=${TEST_TOKEN}`, { body: ["PING"] })).json).toEqual({
      result: "PONG",
    });
    expect((await nameless.ask(`/ping?_token=${TEST_TOKEN}`)).json).toEqual({ result: "PONG" });
  });

  it.each<[string, string | undefined, string, RequestOptions?]>([
    ["no token", undefined, "/set/key/value"],
    ["a wrong token", "wrong", "/set/key/value"],
    ["a prefix of the token", TEST_TOKEN.slice(0, -1), "/set/key/value"],
    ["Basic authentication", undefined, "/ping", { headers: { authorization: `Basic ${TEST_TOKEN}` } }],
    ["an empty token in the query", undefined, "/ping?_token="],
    ["a wrong token in the query", undefined, "/ping?_token=wrong"],
    ["a wrong token with a 2 MB body", "wrong", "/pipeline", { body: "x".repeat(2_000_000) }],
    ["a wrong token with a malformed path", "wrong", "/%E0%A4%A"],
    ["a wrong token for a stream", "wrong", "/subscribe/c", { headers: { accept: "text/event-stream" } }],
  ])("responds with a 401 JSON error and runs no command for %s", async (_, token, path, ask) => {
    const answer = await server.client.as(token).ask(path, ask);
    expect(answer).toMatchObject({ status: 401, json: { error: "Unauthorized" } });
    expect(answer.headers.get("content-type")).toMatch(/^application\/json/);
    expect(await server.gateway.command("DBSIZE")).toBe(0);
  });

  it("accepts GET, POST, PUT, and HEAD, which runs the command but returns no body", async () => {
    expect((await server.client.ask("/set/key/value")).json).toEqual({ result: "OK" });
    for (const method of ["PUT", "POST"])
      expect((await server.client.ask("/", { method, body: ["GET", "key"] })).json).toEqual({
        result: "value",
      });
    const answer = await server.client.ask("/set/key/head", { method: "HEAD" });
    expect(answer).toMatchObject({ status: 200, text: "" });
    expect(await server.gateway.command("GET", "key")).toBe("head");
  });

  it.each(["DELETE", "PATCH"])("responds to %s with 405 and runs no command", async (method) => {
    for (const path of ["/set/key/value", "/", "/pipeline", "/subscribe/channel"])
      expect(await server.client.ask(path, { method }), path).toMatchObject({
        status: 405,
        json: { error: expect.any(String) },
      });
    expect(await server.gateway.command("EXISTS", "key")).toBe(0);
  });

  const everyByte = Uint8Array.from({ length: 256 }, (_, i) => i);
  it.each<[string, string, string, string | Uint8Array, RequestOptions?]>([
    ["decodes percent-encoded segments", "/set/a%2Fb%20c/v%C3%A9%3F", "a/b c", "vé?"],
    ["keeps plus signs and dots", "/set/a+b/..x..", "a+b", "..x.."],
    ["keeps bytes that aren't valid UTF-8", "/set/key/%FF%00%FE", "key", Uint8Array.of(255, 0, 254)],
    ["uses the raw body as the last argument", "/set/key", "key", everyByte, { body: everyByte }],
    ["passes a JSON body unchanged", "/set/key", "key", '["a", 1]\n', { body: '["a", 1]\n' }],
    ["adds no argument for a POST without a body", "/set/key/value", "key", "value", { method: "POST" }],
    [
      "appends query parameters after the body",
      "/set/key?_token=ignored&EX=100&NX",
      "key",
      "value",
      { body: "value" },
    ],
    ["decodes query parameters", "/mset?key=1&a%20b=f%3D", "a b", "f="],
  ])("for a command in the URL path, %s", async (_, path, key, value, ask) => {
    expect((await server.client.ask(path, ask)).json).toEqual({ result: "OK" });
    expect(await stored(key)).toBe(hex(value));
    expect(await server.gateway.command("TTL", key)).toBe(path.includes("EX=100") ? 100 : -1);
  });

  it.each([
    ...["12345678901234567890", "99.5", "1.10", "-0", "1e2", "1E+400", "true", "null"].map((same) => [same]),
    ['"1.10"', "1.10"],
    ['"Gr\\u00fc\u00dfe, 世界, 🔒"', "Grüße, 世界, 🔒"],
    ['"quote \\" and \\\\ and \\n and \\u0000"', 'quote " and \\ and \n and \u0000'],
    ['"\ufeffmark"', "\ufeffmark"],
    ['""', ""],
  ])("passes the JSON argument %s to Redis without altering its value", async (json, text = json) => {
    await server.client.ask("/", { body: `["SET","one",${json}]` });
    await server.client.pipeline(`[["SET","two",${json}]]`);
    await server.client.multiExec(`[["MSET","three",${json},"four",1.50]]`);
    for (const key of ["one", "two", "three"]) expect(await stored(key), key).toBe(hex(text));
  });

  const badBatches = [
    "[[1,",
    "",
    "{}",
    "null",
    ["GET", "key"],
    [SET, "GET key"],
    [SET, ["SET", "key", { a: 1 }]],
  ];
  it.each<[string, readonly unknown[]]>([
    ["/", ["{", "", "{}", '"PING"', "null", "[]"]],
    ["/pipeline", badBatches],
    ["/multi-exec", badBatches],
    ["/set/key/%zz", [""]],
  ])(
    "responds with 400 and runs no command if a request to %s has a malformed body or path",
    async (path, bodies) => {
      for (const body of bodies) {
        const { status, json } = await server.client.ask(path, { method: "POST", body });
        expect([status, json], JSON.stringify(body)).toStrictEqual([400, { error: expect.any(String) }]);
      }
      expect(await server.gateway.command("EXISTS", "key")).toBe(0);
    },
  );

  describe("commands that need a dedicated connection", () => {
    const commands =
      "SELECT 1|MULTI|EXEC|DISCARD|WATCH key|UNWATCH|SUBSCRIBE channel|PSUBSCRIBE pattern*|SSUBSCRIBE channel|" +
      "UNSUBSCRIBE|MONITOR|CLIENT REPLY OFF|client reply skip|CLIENT TRACKING ON|CLIENT PAUSE 60000|HELLO 3|" +
      "RESET|QUIT|AUTH password|SYNC|SHUTDOWN NOSAVE|DEBUG SLEEP 0|" +
      "BLPOP list 0|brpop list 5|BLMOVE list other LEFT RIGHT 0|BZPOPMIN set 0|XREAD BLOCK 0 STREAMS stream $";

    it.each(commands.split("|"))("rejects %s and leaves the shared connection usable", async (command) => {
      const signal = AbortSignal.timeout(3_000);
      const refused = await server.client.ask("/", { body: command.split(" "), signal });
      expect(refused).toMatchObject({
        status: 400,
        json: { error: expect.stringMatching(/^ERR Command is not/) },
      });
      expect((await server.client.run(...SET)).json).toEqual({ result: "OK" });
      expect(await server.gateway.command("GET", "key")).toBe("value");
    });

    it("allows XREAD without BLOCK, even for a stream named 'block'", async () => {
      await server.client.run("XADD", "block", "1-1", "field", "value");
      const { json } = await server.client.run("XREAD", "COUNT", "10", "STREAMS", "block", "0");
      expect(json).toEqual({ result: [["block", [["1-1", ["field", "value"]]]]] });
    });

    it("runs WAIT without delaying other requests", async () => {
      const waiting = server.client.pipeline([SET, ["WAIT", "1", "2000"]]);
      let waited = false;
      void waiting.then(() => {
        waited = true;
      });
      await expect
        .poll(() => server.gateway.command("GET", "key"), { timeout: 1_800, interval: 10 })
        .toBe("value");
      expect((await server.client.run("PING")).json).toEqual({ result: "PONG" });
      expect(waited).toBe(false);
      expect((await waiting).json).toEqual([{ result: "OK" }, { result: 0 }]);
    });
  });
});
