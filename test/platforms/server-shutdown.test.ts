import { once } from "node:events";
import { request, type ServerResponse } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import { expect, it, vi } from "vitest";
import { startGateway } from "../../packages/dev/gateway/index.ts";
import { realRedis, startRedisServer } from "../../packages/dev/testing/node/index.ts";
import { createLocks, restStore } from "../../packages/sdk/core/index.ts";
import { serve } from "../support/serve.ts";
import { startApp } from "./site.ts";

// Sends a real signal to each unedited server example while it pays for a client that has disconnected.
// If the server abandoned that payment, a retry on another server could pay the invoice a second time.

const TOKEN = "test-token";
/** Long enough for a broken shutdown to abort the payment, and well within Deno Deploy's grace period. */
const OBSERVE_MS = 750;
/** `end` kills the process after five seconds, so an earlier exit was voluntary. */
const KILLED_AFTER_MS = 5000;

const node = (name: string) =>
  ({ name, folder: "node-servers", command: process.execPath, args: [`dist/${name}.mjs`] }) as const;
const SERVERS = [
  ...["express", "fastify", "nest"].map(node),
  // Nest exits by signaling itself again. PID 1 in a container survives that, so no timer may keep it alive.
  {
    ...node("nest, surviving its own signal"),
    args: ["--import", "data:text/javascript,process.on('SIGTERM',()=>{})", "dist/nest.mjs"],
  },
  { name: "bun", folder: "bun-server", command: "bun", args: ["server.ts"] },
  {
    name: "deno",
    folder: "deno-deploy",
    command: "deno",
    args: ["run", "--allow-net", "--allow-env", "main.ts"],
  },
];

it.for(SERVERS)(
  "$name finishes a disconnected client's payment under its lock before exiting",
  { timeout: 60_000 },
  async ({ name, folder, command, args }, { skip }) => {
    const usesTcp = folder === "node-servers";
    skip(usesTcp && realRedis() === null, "needs redis-server");
    await using stack = new AsyncDisposableStack();
    const redis = usesTcp ? stack.use(await startRedisServer()) : undefined;
    const gateway = await startGateway({ port: 0, tokens: TOKEN, ...(redis && { redisUrl: redis.url }) });
    stack.defer(() => gateway.close());
    const locks = createLocks({ store: restStore({ url: gateway.url, token: TOKEN }) });
    const charge = Promise.withResolvers<ServerResponse>();
    const provider = await serve(({ method }, response) =>
      method === "POST" ? charge.resolve(response) : response.end('{"paid":false}'),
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

    const client = request(`${app.url}/invoices/42/pay`, { method: "POST", agent: false }).end();
    const payment = await charge.promise;
    await once(client.destroy(), "error");
    await ping(); // Lets the server notice the disconnect.

    const signaledAt = performance.now();
    const exited = app.end(name === "deno" ? "SIGINT" : "SIGTERM");
    await vi.waitFor(() => expect(ping(), "the server still accepts requests").rejects.toThrow(), 2000);
    await sleep(OBSERVE_MS);
    expect(payment.destroyed, "the payment was abandoned").toBe(false);
    expect(await locks.inspect("invoice:42")).toMatchObject({ held: true });

    payment.end("{}");
    await exited;
    expect(performance.now() - signaledAt, "the server had to be killed").toBeLessThan(KILLED_AFTER_MS);
    expect(await locks.inspect("invoice:42")).toMatchObject({ held: false });
  },
);
