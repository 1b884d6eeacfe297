import { expect, it } from "vitest";
import { openStream } from "../test-client.ts";
import { describeEachEngine } from "./describe-each-engine.ts";

describeEachEngine("a gateway event stream", (server) => {
  const publish = (channel: string, message: string): Promise<unknown> =>
    server.gateway.command("PUBLISH", channel, message);

  it("delivers a message published immediately after the response headers arrive", async () => {
    for (let i = 0; i < 20; i++) {
      const stream = await openStream(server.client, `/subscribe/channel-${i}`);
      expect(await publish(`channel-${i}`, "at once")).toBe(1);
      expect(await stream.lines(2)).toEqual([`subscribe,channel-${i},1`, `message,channel-${i},at once`]);
      stream.leave();
    }
  });

  it("sends each event as a data line and a blank line, with the payload unchanged", async () => {
    const stream = await openStream(server.client, "/subscribe/channel", {
      headers: { "Upstash-Encoding": "base64" },
    });
    expect(stream.response.headers.get("content-type")).toMatch(/^text\/event-stream/);
    const payloads = ["a,b,,c", '{"json":[1,2]}', "Grüße 🔒", "", " leading", "YQ=="];
    for (const payload of payloads) await publish("channel", payload);
    await stream.lines(7);
    const lines = ["subscribe,channel,1", ...payloads.map((payload) => `message,channel,${payload}`)];
    expect(stream.text).toBe(lines.map((line) => `data: ${line}\n\n`).join(""));
    stream.leave();
  });

  it("isn't left open by a HEAD request", async () => {
    const signal = AbortSignal.timeout(3_000);
    await (await server.client.fetch("/subscribe/channel", { method: "HEAD", signal })).text();
    await expect.poll(() => publish("channel", "x"), { timeout: 2_000, interval: 20 }).toBe(0);
  });

  it("delivers a message of almost 1 MiB intact", async () => {
    const stream = await openStream(server.client, "/subscribe/channel");
    const payload = "x".repeat(2 ** 20 - 1_000);
    await publish("channel", payload);
    await publish("channel", "after");
    const [, long, after] = await stream.lines(3);
    expect(long === `message,channel,${payload}`).toBe(true);
    expect(after).toBe("message,channel,after");
    stream.leave();
  });

  it("is disconnected if the client doesn't read it", async () => {
    const response = await server.client.fetch("/subscribe/channel");
    const payload = "x".repeat(2 ** 20);
    await expect.poll(() => publish("channel", payload), { timeout: 30_000, interval: 1 }).toBe(0);
    await expect(response.text()).rejects.toThrow("terminated");
  });

  it("sends OK and then the executed commands on /monitor", async () => {
    const stream = await openStream(server.client, "/monitor");
    expect(await stream.lines(1)).toEqual(['"OK"']);
    await server.client.run("GET", 'a "quoted" key');
    const expected = /^\d+\.\d{6} \[0 [^\]]+\] "GET" "a \\"quoted\\" key"$/i;
    await expect.poll(() => stream.data.some((line) => expected.test(line)), { timeout: 3_000 }).toBe(true);
    stream.leave();
  });

  it.each([
    ["/subscribe/a/b", "a/b"],
    ["/subscribe/a b", "a b"],
    ["/subscribe/lock:{a}", "lock:{a}"],
    ["/subscribe/größe", "größe"],
    ["/subscribe/a%2Fb%3Fc", "a/b?c"],
  ])("subscribes to the right channel for the path %s", async (path, channel) => {
    const stream = await openStream(server.client, path);
    expect(await publish(channel, "hello")).toBe(1);
    expect(await stream.lines(2)).toEqual([`subscribe,${channel},1`, `message,${channel},hello`]);
    stream.leave();
  });
});

const tokens = [
  { name: "app", token: "token-of-app", access: "full" },
  { name: "batch", token: "token-of-batch", access: "full" },
  { name: "dashboard", token: "token-of-dashboard", access: "read-only" },
] as const;

describeEachEngine(
  "gateway access tokens",
  (server) => {
    const dashboard = () => server.client.as("token-of-dashboard");
    const refused = { error: expect.stringMatching(/^NOPERM /) };

    it("only the configured tokens are accepted", async () => {
      for (const { token } of tokens)
        expect((await server.client.as(token).run("GET", "key")).json).toEqual({ result: null });
      expect((await server.client.run("PING")).status).toBe(401);
    });

    const writing =
      "SET key new|del key|FLUSHALL|CONFIG SET maxmemory 1|EVAL script 1 key|SCRIPT FLUSH|PUBLISH channel x|KEYS *";
    it.each(writing.split("|"))("a read-only token can't run %s", async (command) => {
      await server.gateway.command("SET", "key", "value");
      expect(await dashboard().run(...command.split(" "))).toMatchObject({ status: 400, json: refused });
      const { json } = await dashboard().pipeline([command.split(" "), ["GET", "key"]]);
      expect(json).toEqual([refused, { result: "value" }]);
      expect((await dashboard().multiExec([["GET", "key"], command.split(" ")])).json).toEqual(refused);
    });

    it.each(["PING", "TIME", "SCRIPT EXISTS x", "EVAL_RO return{1} 0"])(
      "a read-only token can run %s",
      async (command) => {
        expect((await dashboard().run(...command.split(" "))).status).toBe(200);
      },
    );

    it("a read-only token can subscribe to a channel", async () => {
      const stream = await openStream(dashboard(), "/subscribe/channel");
      expect(await stream.lines(1)).toEqual(["subscribe,channel,1"]);
      stream.leave();
    });
  },
  { tokens },
);
