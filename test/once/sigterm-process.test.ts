import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import * as fc from "fast-check";
import { expect, it, onTestFinished, vi } from "vitest";
import { ENTRIES } from "../../scripts/package/entries.ts";
import { read } from "../docs/fault-injection/code-samples.ts";
import { writePageModules } from "../docs/write-snippet-modules.ts";
import { onRealEngine, TOKEN } from "../support/fixture.ts";

// Runs the shipments example in a series of processes, stopping each with a real SIGTERM.

const ROUNDS = 5;
const ORDERS = 12;
const ORDER_EVERY_MS = 25;
const CART = "1,2,3,4,5,6,7,8,9,10";

const { write } = writePageModules([]);
const toSource = (_: string, subpath: string) =>
  JSON.stringify(new URL(`../../packages/${ENTRIES[`.${subpath}`]}`, import.meta.url).href);
const sample = read("examples/node-servers/src/shipments.ts").replace(/"holdfast([\w/]*)"/g, toSource);
// Shorten the drain but not the deadline, so the clients can close while handlers are still running.
if (!sample.includes("sleep(drainMs)")) throw new Error("The sample no longer has sleep(drainMs).");
write("server.ts", sample.replace("sleep(drainMs)", "sleep(Number(process.argv.at(-1)))"));

/** Booking acquires a lock, ignores its signal, and first rotates a refresh token. The cart loop honors its signal. */
const PROGRAM = write(
  "main.ts",
  `import { setTimeout as sleep } from "node:timers/promises";
  import { locks, once, serve } from "./server.ts";
  const [provider, tokenKey, cartKey] = process.argv.slice(2);
  const ask = async (path) => (await fetch(provider + path)).text();
  const refresh = () => locks.update(tokenKey, (token) => ask("/token/" + token));
  const server = serve(0, async (order) => {
    await once(tokenKey, refresh, { keepForMs: 0 });
    return locks.request("order:" + order, () => ask("/parcel/" + order));
  });
  const [app] = server.listeners("request");
  app.get("/report", async (_, response) => {
    response.flushHeaders();
    response.end(await sleep(1000, "whole"));
  });
  server.on("listening", () => console.log(server.address().port));
  async function copyCart(cart, { signal }) {
    const items = [];
    for (const item of cart.split(",")) items.push(await sleep(10, item, { signal }));
    return items.join();
  }
  while (await locks.update(cartKey, copyCart).catch(() => false));`,
);

/** Books parcels, and accepts each refresh token once. */
async function startProvider(bookingMs = 40) {
  const state = { token: 0, refusedTokens: 0, booked: [] as string[] };
  const server = createServer(async ({ url = "" }, response) => {
    const [, kind, value = ""] = url.split("/");
    if (kind === "parcel") state.booked.push(value);
    else if (value === String(state.token)) state.token++;
    else state.refusedTokens++;
    response.end(
      await (kind === "parcel" ? sleep(bookingMs, `parcel-${value}`) : sleep(40, String(state.token))),
    );
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => void server.close());
  return { state, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
}

onRealEngine("the graceful shutdown example, run as a real process", (f) => {
  async function startServer(...args: string[]) {
    const env = { UPSTASH_REDIS_REST_URL: f.gateway.url, UPSTASH_REDIS_REST_TOKEN: TOKEN };
    const child = spawn(process.execPath, [PROGRAM, ...args], { env, stdio: ["ignore", "pipe", "inherit"] });
    onTestFinished(() => void child.kill("SIGKILL"));
    const exited = once(child, "exit");
    const [port] = await once(child.stdout, "data");
    return {
      report: () => fetch(`http://127.0.0.1:${Number(String(port))}/report`),
      async ship(order: string, signal: AbortSignal | null = null, body: object = { order }) {
        const response = await fetch(`http://127.0.0.1:${Number(String(port))}/shipments`, {
          method: "POST",
          signal,
          headers: {
            authorization: "Bearer ann",
            "content-type": "application/json",
            "idempotency-key": order,
          },
          body: JSON.stringify(body),
        });
        return { status: response.status, body: await response.json() };
      },
      async stop() {
        child.kill("SIGTERM");
        expect(await exited).toEqual([0, null]);
      },
    };
  }

  it("rejects an invalid order instead of using it as a key", async () => {
    const provider = await startProvider();
    const [tokenKey, cartKey] = [f.name(), f.name()];
    await f.gateway.command("MSET", tokenKey, "0", cartKey, CART);
    const server = await startServer(provider.url, tokenKey, cartKey, "0");
    for (const body of [{}, { order: { id: 1 } }, { order: "" }])
      expect((await server.ship(crypto.randomUUID(), null, body)).status).toBe(400);
    expect(provider.state.booked).toEqual([]);
    await server.stop();
  });

  it("finishes the response of a route that uses no lock after SIGTERM", async () => {
    const [tokenKey, cartKey] = [f.name(), f.name()];
    await f.gateway.command("SET", cartKey, CART);
    const server = await startServer((await startProvider()).url, tokenKey, cartKey, "10000");
    const response = await server.report();
    expect(await Promise.all([response.text(), server.stop()])).toEqual(["whole", undefined]);
  });

  it.each(["waits", "has left"])(
    "finishes a 6-second booking exactly once after SIGTERM if the client %s",
    async (caller) => {
      const provider = await startProvider(6000);
      const [tokenKey, cartKey, order, leaving] = [
        f.name(),
        f.name(),
        crypto.randomUUID(),
        new AbortController(),
      ];
      await f.gateway.command("MSET", tokenKey, "0", cartKey, CART);
      const server = await startServer(provider.url, tokenKey, cartKey, "0");
      const first = server.ship(order, leaving.signal).catch(() => "no answer");
      await vi.waitFor(() => expect(provider.state.booked).toEqual([order]), 30_000);
      if (caller === "has left") leaving.abort();
      await server.stop();

      const booked = { status: 201, body: { parcel: `parcel-${order}` } };
      expect(await first).toEqual(caller === "waits" ? booked : "no answer");
      const nextServer = await startServer(provider.url, tokenKey, cartKey, "0");
      expect(await nextServer.ship(order)).toEqual(booked);
      expect(provider.state.booked).toEqual([order]);
      await nextServer.stop();
    },
  );

  it("completes each order exactly once and leaves no lock held after a randomly timed SIGTERM", async () => {
    // If an earlier test failed, its server was killed while holding locks.
    await f.gateway.command("FLUSHALL");
    const provider = await startProvider();
    const [tokenKey, cartKey] = [f.name(), f.name()];
    await f.gateway.command("MSET", tokenKey, "0", cartKey, CART);
    // With no drain time, the clients close while handlers are running.
    const start = () => startServer(provider.url, tokenKey, cartKey, "0");
    const moments = await fc.sample(fc.noBias(fc.nat(ORDERS * ORDER_EVERY_MS)), { numRuns: ROUNDS });

    let server = await start();
    for (const atMs of moments) {
      const moment = `SIGTERM after ${atMs} ms`;
      const orders = Array.from({ length: ORDERS }, () => crypto.randomUUID());
      const { ship, stop } = server;
      // A server that has stopped refuses the connection.
      const sending = orders.map((order, i) => sleep(i * ORDER_EVERY_MS, order).then(ship));
      const [tries] = await Promise.all([Promise.allSettled(sending), sleep(atMs).then(stop)]);
      for (const first of tries)
        if (first.status === "fulfilled") expect([201, 503], moment).toContain(first.value.status);
      expect(await f.gateway.command("MGET", tokenKey, cartKey), moment).toEqual([
        String(provider.state.token),
        CART,
      ]);
      const { locks, cursor } = await f.client().locks.list({ limit: 1000 });
      expect([locks.filter(({ held }) => held), cursor], moment).toEqual([[], undefined]);

      server = await start();
      expect(await Promise.all(orders.map((order) => server.ship(order))), moment).toEqual(
        orders.map((order) => ({ status: 201, body: { parcel: `parcel-${order}` } })),
      );
      expect(provider.state.booked.splice(0).sort(), moment).toEqual(orders.toSorted());
    }
    await server.stop();
    expect(provider.state.refusedTokens).toBe(0);
  }, 180_000);
});
