import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { type Gateway, startGateway } from "../../packages/dev/gateway/index.ts";
import { createLocks, restStore } from "../../packages/sdk/core/index.ts";
import { bundleApp } from "../support/bundle-app.ts";
import { TOKEN } from "../support/fixture.ts";
import { serve } from "../support/http-server.ts";
import { deployedCompatibility } from "../support/start-built-worker.ts";
import { type RunningWorker, startWorkerd } from "../support/workerd.ts";
import { headersForAnn } from "./payment-app.ts";

describe("the Hono middleware in workerd", () => {
  const stack = new AsyncDisposableStack();
  let code: string;
  let gateway: Gateway;
  let one: RunningWorker;
  let two: RunningWorker;
  const asked: string[] = [];
  /** When false, requests to the side effect server hang. */
  let answering = true;
  const hanging: (() => void)[] = [];

  beforeAll(async () => {
    code = await bundleApp(join(import.meta.dirname, "hono-worker-app.ts"));
    gateway = await startGateway({ port: 0, tokens: TOKEN });
    stack.defer(() => gateway.close());
    const effects = await serve((request, response) => {
      asked.push(request.url ?? "");
      const answer = () => response.end(`effect ${asked.length}`);
      if (answering) answer();
      else hanging.push(answer);
    });
    stack.use(effects);
    const options = {
      name: "payments",
      modules: new Map([["index.js", code]]),
      compatibility: await deployedCompatibility(),
      env: { GATEWAY_URL: gateway.url, TOKEN, EFFECTS_URL: effects.url },
    };
    [one, two] = await Promise.all([startWorkerd(options), startWorkerd(options)]);
    for (const { stop } of [one, two]) stack.defer(stop);
  });
  afterAll(() => stack.disposeAsync());

  const pay = ({ url }: RunningWorker, key: string, path = "payments") =>
    fetch(`${url}/${path}`, {
      method: "POST",
      headers: headersForAnn(`"${key}"`),
      body: '{"amount":1}',
    });
  const effectsOf = (key: string) => asked.filter((path) => path === `/${key}`).length;

  it("bundles without zod, @hono, or @upstash packages", () => {
    expect(code).toContain("Idempotency-Key");
    expect(code).not.toMatch(/node_modules\/(zod|@hono|@upstash)/);
  });

  it("runs the handler once for 20 concurrent requests to two Workers, and replays the response", async () => {
    const answers = await Promise.all(Array.from({ length: 20 }, (_, i) => pay(i % 2 ? one : two, "twenty")));
    expect(answers.map(({ status }) => status)).toEqual(Array.from({ length: 20 }, () => 201));
    const bodies = await Promise.all(answers.map((answer) => answer.text()));
    expect(new Set(bodies).size).toBe(1);
    expect(JSON.parse(bodies[0] ?? "")).toMatchObject({ body: { amount: 1 } });
    expect(effectsOf("twenty")).toBe(1);
    expect((await pay(one, "twenty")).headers.get("idempotent-replayed")).toBe("true");
  });

  it("renews a lockRoute lock beyond its TTL until the response stream ends", async () => {
    answering = false;
    const locks = createLocks({ store: restStore({ url: gateway.url, token: TOKEN }) });
    const slowly = ({ url }: RunningWorker) => fetch(`${url}/slowly`, { method: "POST" });
    const first = await slowly(one);
    const granted = (await locks.inspect("slowly")).holders[0]?.expiresAt ?? 0;
    await vi.waitFor(
      async () =>
        expect((await locks.inspect("slowly")).holders[0]?.expiresAt).toBeGreaterThan(granted + 1000),
      5000,
    );
    expect((await slowly(two)).status).toBe(409);
    answering = true;
    for (const answer of hanging.splice(0)) answer();
    expect(await first.text()).toBe("begun ended");
    expect(await (await slowly(two)).text()).toBe("begun ended");
  });
});
