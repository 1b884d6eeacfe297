import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { startGateway } from "../../packages/dev/gateway/index.ts";
import { realRedis, startRedisServer } from "../../packages/dev/testing/node/index.ts";
import { createLocks, type Locks, restStore } from "../../packages/sdk/core/index.ts";
import { serve } from "../support/http-server.ts";
import { startWorker } from "../support/start-built-worker.ts";
import {
  type App,
  examplePath,
  lambdaFunction,
  type Payments,
  startApp,
  startPayments,
} from "./start-example-apps.ts";

// Runs each built app in examples/ on its platform, as shown in docs/start/platforms/.

const TOKEN = "test-token";

type Env = Record<string, string>;
type Start = (env: Env) => Promise<App>;

const overRest: Record<string, Start> = {
  "Cloudflare Worker": (env) => startWorker(env, "examples/cloudflare-worker"),
  "Next route handler": (env) => startApp("next", "next", ["start", "-H", "127.0.0.1"], env),
  "Deno Deploy": (env) =>
    startApp("deno-deploy", "deno", ["run", "--allow-net", "--allow-env", "main.ts"], env),
  "Bun server": (env) => startApp("bun-server", "bun", ["server.ts"], env),
  "AWS Lambda": (env) => startLambda(`${examplePath("aws-lambda")}/dist/handler.mjs`, env),
};
const overTcp: Record<string, Start> = Object.fromEntries(
  ["express", "fastify", "nest"].map((name) => [
    name,
    (env: Env) => startApp("node-servers", process.execPath, [`dist/${name}.mjs`], env),
  ]),
);

platforms("over REST, on embedded Valkey", overRest);
describe.skipIf(realRedis() === null)("", () => {
  platforms("over TCP, on redis-server", overTcp);
});

function platforms(title: string, starts: Record<string, Start>): void {
  describe.concurrent.each(Object.entries(starts))(`%s ${title}`, { timeout: 60_000 }, (platform, start) => {
    const stack = new AsyncDisposableStack();
    let payments: Payments;
    let app: App;
    let locks: Locks;
    let ids = 0;
    const id = () => `${platform.replaceAll(/\W/g, "")}${++ids}`;
    const post = (invoice: string) => fetch(`${app.url}/invoices/${invoice}/pay`, { method: "POST" });

    beforeAll(async () => {
      // Clients over TCP need a real server.
      const server = starts === overTcp ? stack.use(await startRedisServer()) : undefined;
      const gateway = await startGateway({ port: 0, tokens: TOKEN, ...(server && { redisUrl: server.url }) });
      stack.defer(() => gateway.close());
      payments = stack.use(await startPayments());
      app = await start({
        UPSTASH_REDIS_REST_URL: gateway.url,
        UPSTASH_REDIS_REST_TOKEN: TOKEN,
        PAYMENTS_URL: payments.url,
        ...(server && { REDIS_URL: server.url }),
      });
      stack.defer(app.stop);
      locks = createLocks({ store: restStore({ url: gateway.url, token: TOKEN }) });
    });
    afterAll(() => stack.disposeAsync());

    it("charges an invoice once despite concurrent requests", async () => {
      const invoice = id();
      const answers = await Promise.all(Array.from({ length: 5 }, () => post(invoice)));
      const bodies = await Promise.all(answers.map((answer) => answer.json()));
      expect(answers.map(({ status }) => status)).toEqual([200, 200, 200, 200, 200]);
      expect(bodies.map(({ status }) => status).sort()).toEqual([
        ...Array.from({ length: 4 }, () => "already paid"),
        "paid",
      ]);
      expect(payments.charges(invoice)).toBe(1);
      expect(payments.peakConcurrency).toBe(1);
      expect(await locks.inspect(`invoice:${invoice}`)).toMatchObject({ held: false, waiting: 0 });
    });

    it("returns 409 with Retry-After and leaves the lock's queue if the invoice is locked", async () => {
      const invoice = id();
      await using _mine = await locks.acquire(`invoice:${invoice}`);
      const answer = await post(invoice);
      expect([answer.status, answer.headers.get("retry-after")]).toEqual([409, "2"]);
      // The request may leave the queue after the response is sent.
      await vi.waitFor(
        async () =>
          expect(await locks.inspect(`invoice:${invoice}`)).toMatchObject({ held: true, waiting: 0 }),
        5000,
      );
      expect(payments.charges(invoice)).toBe(0);
    });

    it("aborts the payment and returns 500 if the lock is lost", async () => {
      const invoice = id();
      payments.stall(invoice);
      const answer = post(invoice);
      await payments.chargeStarted(invoice);
      await locks.forceRelease(`invoice:${invoice}`);
      await payments.callerDisconnected(invoice);
      expect((await answer).status).toBe(500);
      expect(payments.charges(invoice)).toBe(0);
    });
  });
}

/** Puts an HTTP API in front of a Lambda function. Errors become 500s. */
async function startLambda(file: string, env: Env): Promise<App> {
  const lambda = lambdaFunction(file, env);
  const { url, stop } = await serve(async (request, response) => {
    const result = await lambda.invoke({ pathParameters: { id: request.url?.split("/")[2] } });
    const { statusCode, headers, body } = (result ?? { statusCode: 500 }) as LambdaResult;
    response.writeHead(statusCode, headers).end(body);
  });
  return { url, stop: () => stop().finally(lambda.stop) };
}

interface LambdaResult {
  readonly statusCode: number;
  readonly headers?: Record<string, string>;
  readonly body?: string;
}
