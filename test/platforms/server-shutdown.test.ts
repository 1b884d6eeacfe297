import { once } from "node:events";
import { Agent, request, type ServerResponse } from "node:http";
import { connect } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { expect, it, type TestContext, vi } from "vitest";
import { startGateway } from "../../packages/dev/gateway/index.ts";
import { realRedis, startRedisServer } from "../../packages/dev/testing/node/index.ts";
import { createLocks, restStore } from "../../packages/sdk/core/index.ts";
import { serve } from "../support/http-server.ts";
import { startApp } from "./start-example-apps.ts";

// Sends a real signal to each unedited server example during a payment.
// If the server abandoned a payment, a retry on another server could pay the invoice a second time.

const TOKEN = "test-token";
/** Long enough for a broken shutdown to abort the payment, and well within Deno Deploy's grace period. */
const OBSERVE_MS = 750;
/** `end` kills the process after five seconds, so an earlier exit was voluntary. */
const KILLED_AFTER_MS = 5000;

const node = (name: string) =>
  ({ name, folder: "node-servers", command: process.execPath, args: [`dist/${name}.mjs`] }) as const;
// Nest exits by signaling itself again. PID 1 in a container survives that, so no timer may keep it alive.
const NEST_AS_PID_1 = {
  ...node("nest, surviving its own signal"),
  args: ["--import", "data:text/javascript,process.on('SIGTERM',()=>{})", "dist/nest.mjs"],
};
const SERVERS = [
  ...["express", "fastify", "nest"].map(node),
  NEST_AS_PID_1,
  { name: "bun", folder: "bun-server", command: "bun", args: ["server.ts"] },
  {
    name: "deno",
    folder: "deno-deploy",
    command: "deno",
    args: ["run", "--allow-net", "--allow-env", "main.ts"],
  },
];

/** Preloaded into a Node server to make its shutdown deadlines 50 times shorter. */
const SHORT_DEADLINES = `data:text/javascript,${encodeURIComponent(`
  import { syncBuiltinESMExports } from "node:module";
  import timers from "node:timers/promises";
  for (const [owner, name] of [[timers, "setTimeout"], [AbortSignal, "timeout"]]) {
    const real = owner[name];
    owner[name] = (ms, ...rest) => real(ms >= 24_000 && ms <= 25_000 ? ms / 50 : ms, ...rest);
  }
  syncBuiltinESMExports();`)}`;

/** Starts a server whose first payment hangs until the test ends it. */
async function start({ name, folder, command, args }: (typeof SERVERS)[number], { skip }: TestContext) {
  const usesTcp = folder === "node-servers";
  skip(usesTcp && realRedis() === null, "needs redis-server");
  await using stack = new AsyncDisposableStack();
  const redis = usesTcp ? stack.use(await startRedisServer()) : undefined;
  const gateway = await startGateway({ port: 0, tokens: TOKEN, ...(redis && { redisUrl: redis.url }) });
  stack.defer(() => gateway.close());
  const charge = Promise.withResolvers<ServerResponse>();
  const charged: unknown[] = [];
  const provider = await serve(({ method, url }, response) =>
    method === "POST" && charged.push(url) === 1 ? charge.resolve(response) : response.end('{"paid":false}'),
  );
  stack.defer(() => provider.stop());
  const app = await startApp(folder, command, args, {
    UPSTASH_REDIS_REST_URL: gateway.url,
    UPSTASH_REDIS_REST_TOKEN: TOKEN,
    PAYMENTS_URL: provider.url,
    ...(redis && { REDIS_URL: redis.url }),
  });
  stack.defer(app.stop);
  const ping = () => fetch(app.url, { headers: { connection: "close" } }).then((reply) => reply.text());

  return Object.assign(stack.move(), {
    url: app.url,
    redis,
    locks: createLocks({ store: restStore({ url: gateway.url, token: TOKEN }) }),
    firstPayment: charge.promise,
    charged,
    ping,
    closed: () =>
      vi.waitFor(() => expect(ping(), "the server still accepts requests").rejects.toThrow(), 2000),
    /** Signals the server, and resolves to whether it exited without being killed. */
    async terminate() {
      const signaledAt = performance.now();
      await app.end(name === "deno" ? "SIGINT" : "SIGTERM");
      return performance.now() - signaledAt < KILLED_AFTER_MS;
    },
  });
}

/** Resolves to the status, or 0 if the connection fails. */
const pay = (url: string, id: number, agent: Agent | false = false) =>
  new Promise<number | undefined>((resolve) => {
    request(`${url}/invoices/${id}/pay`, { method: "POST", agent }, (response) =>
      response.resume().once("close", () => resolve(response.statusCode)),
    )
      .on("error", () => resolve(0))
      .end();
  });

it.for(SERVERS)(
  "$name finishes a disconnected client's payment under its lock before exiting",
  { timeout: 60_000 },
  async (example, context) => {
    await using server = await start(example, context);
    const client = request(`${server.url}/invoices/42/pay`, { method: "POST", agent: false }).end();
    const payment = await server.firstPayment;
    await once(client.destroy(), "error");
    await server.ping(); // Lets the server notice the disconnect.

    const exited = server.terminate();
    await server.closed();
    await sleep(OBSERVE_MS);
    expect(payment.destroyed, "the payment was abandoned").toBe(false);
    expect(await server.locks.inspect("invoice:42")).toMatchObject({ held: true });

    payment.end("{}");
    expect(await exited, "the server had to be killed").toBe(true);
    expect(await server.locks.inspect("invoice:42")).toMatchObject({ held: false });
  },
);

it.for(SERVERS.filter((server) => server !== NEST_AS_PID_1))(
  "$name starts no new payment on a busy keep-alive connection after the signal",
  { timeout: 60_000 },
  async (example, context) => {
    await using server = await start(example, context);
    const agent = new Agent({ keepAlive: true, maxSockets: 1 });
    server.defer(() => agent.destroy());
    const statuses = Promise.all([pay(server.url, 42, agent), pay(server.url, 43, agent)]);
    const payment = await server.firstPayment;

    const exited = server.terminate();
    await server.closed();
    payment.end("{}");
    expect(await statuses).toEqual([200, expect.toBeOneOf([503, 0])]);
    expect(server.charged).toEqual(["/invoices/42"]);
    expect(await exited, "the server had to be killed").toBe(true);
  },
);

it.for([node("express"), node("fastify"), NEST_AS_PID_1])(
  "$name exits at its deadline if a payment and a client hang while Redis is down",
  { timeout: 60_000 },
  async (example, context) => {
    const args = ["--import", SHORT_DEADLINES, ...example.args];
    await using server = await start({ ...example, args }, context);
    const stalled = connect(Number(new URL(server.url).port), "127.0.0.1").on("error", () => {});
    server.defer(() => void stalled.destroy());
    stalled.write("POST /invoices/43/pay HTTP/1.1\r\n");
    void pay(server.url, 42);
    await server.firstPayment;
    await server.redis?.stop();

    expect(await server.terminate(), "the server had to be killed").toBe(true);
  },
);
