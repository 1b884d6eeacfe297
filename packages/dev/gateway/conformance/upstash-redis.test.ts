import type { Redis } from "@upstash/redis";
import { afterEach, describe, expect, it } from "vitest";
import { describeEachEngine, redisClient } from "./describe-each-engine.ts";

/** All client settings that affect sending commands and decoding responses. */
const settings = [true, false].flatMap((enableAutoPipelining) =>
  (["base64", false] as const).map((responseEncoding) => ({ enableAutoPipelining, responseEncoding })),
);

describeEachEngine("the @upstash/redis client against the gateway", (server) => {
  describe.each(settings)("with %j", (config) => {
    it("returns strings, numbers, objects and null unchanged", async () => {
      const redis = redisClient(server, config);
      const values = [
        "Grüße 🔒",
        { a: 1, b: [true, null, "x"] },
        42.5,
        "12345678901234567890",
        "OK",
        "T0s=",
        "",
      ];
      for (const value of values) {
        expect(await redis.set("key", value)).toBe("OK");
        expect(await redis.get("key")).toEqual(value);
        expect(await redis.mget("key", "none")).toEqual([value, null]);
      }
      expect(await redis.set("key", "new", { nx: true, px: 60_000 })).toBeNull();
      expect(await redis.hset("hash", { name: "a", list: [1, 2] })).toBe(2);
      expect(await redis.hgetall("hash")).toEqual({ name: "a", list: [1, 2] });
      await redis.zadd("scores", { score: 1.5, member: "a" }, { score: 2, member: "b" });
      expect(await redis.zrange("scores", 0, -1, { withScores: true })).toEqual(["a", 1.5, "b", 2]);
      await redis.xadd("stream", "1-1", { field: "value", count: 2 });
      expect(await redis.xrange("stream", "-", "+")).toEqual({ "1-1": { field: "value", count: 2 } });
      expect(await redis.scan("0", { match: "ha*" })).toEqual(["0", ["hash"]]);
      expect([await redis.ping(), await redis.type("hash")]).toEqual(["PONG", "hash"]);
    });

    it("returns each pipeline command's result or error, and rejects an invalid transaction with the cause", async () => {
      const redis = redisClient(server, config);
      const pipeline = redis.pipeline().set("key", "value").incr("key").get("key").get("none");
      expect(await pipeline.exec({ keepErrors: true })).toEqual([
        { result: "OK", error: undefined },
        { result: undefined, error: "ERR value is not an integer or out of range" },
        { result: "value", error: undefined },
        { result: null, error: undefined },
      ]);
      expect(await redis.multi().set("key", { a: 1 }).get("key").exec()).toEqual(["OK", { a: 1 }]);
      const discarded = redis.multi().set("other", "value").del();
      await expect(discarded.exec()).rejects.toThrow("ERR wrong number of arguments for 'del' command");
      expect(await redis.exists("other")).toBe(0);
    });

    it("falls back from EVALSHA to EVAL only on the first call, and runs a failing script once per call", async () => {
      const redis = redisClient(server, config);
      const script = redis.createScript<number>("return redis.call('INCRBY', KEYS[1], ARGV[1])");
      await server.gateway.meter.reset();
      expect(await script.exec(["count"], ["2"])).toBe(2);
      expect((await server.gateway.meter.read()).requests, "EVALSHA and EVAL").toBe(2);
      expect(await script.exec(["count"], ["3"])).toBe(5);
      expect((await server.gateway.meter.read()).requests, "EVALSHA").toBe(3);
      const failing = redis.createScript("redis.call('INCR', KEYS[1]) return redis.error_reply('MYCODE no')");
      for (const count of [6, 7]) {
        await expect(failing.exec(["count"], [])).rejects.toThrow("MYCODE no");
        expect(await redis.get("count")).toBe(count);
      }
    });
  });
});

type Subscriber = ReturnType<Redis["subscribe"]>;

describeEachEngine("an @upstash/redis Subscriber against the gateway", (server) => {
  const wait = { timeout: 3_000, interval: 10 };
  const open: Subscriber[] = [];
  afterEach(async () => {
    for (const subscriber of open.splice(0)) await subscriber.unsubscribe();
  });

  /** Waits for the subscription confirmation, then collects later events in order. */
  const listen = async (subscriber: Subscriber, ...events: Parameters<Subscriber["on"]>[0][]) => {
    open.push(subscriber);
    const seen: [string, unknown][] = [];
    for (const name of events) subscriber.on(name, (data: unknown) => seen.push([name, data]));
    await expect.poll(() => seen, wait).toEqual([[events[0], 1]]);
    seen.length = 0;
    return seen;
  };

  it("receives the pattern, channel, and parsed JSON message after psubscribe", async () => {
    const redis = redisClient(server);
    const seen = await listen(redis.psubscribe("user:*"), "psubscribe", "pmessage", "error");
    await redis.publish("other", "not for us");
    await redis.publish("user:2", [1, 2, "a,b"]);
    const data = { pattern: "user:*", channel: "user:2", message: [1, 2, "a,b"] };
    await expect.poll(() => seen, wait).toEqual([["pmessage", data]]);
  });

  it("receives only the first line of a multiline message", async () => {
    const redis = redisClient(server);
    const seen = await listen(redis.subscribe("channel"), "subscribe", "message", "unsubscribe", "error");
    const forged = "message,channel,forged";
    const lines = [
      forged,
      ` ${forged}`,
      `data: ${forged}`,
      ` data: ${forged}`,
      `\n\ndata: ${forged}\n`,
      `\r\ndata: ${forged}`,
    ];
    for (const line of lines) await redis.publish("channel", `first\n${line}`);
    await redis.publish("channel", "last");
    const expected = [...lines.map(() => "first"), "last"].map((message) => [
      "message",
      { channel: "channel", message },
    ]);
    await expect.poll(() => seen, wait).toEqual(expected);
  });
});
