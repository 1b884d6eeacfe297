import type { MiddlewareHandler } from "hono";
import { every } from "hono/combine";
import { describe, expect, it, vi } from "vitest";
import { lockRoute } from "../../packages/sdk/http/hono/index.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { type AppOptions, createPaymentApp, summarizeError } from "./payment-app.ts";

type Arrange = (guard: MiddlewareHandler, lock: MiddlewareHandler) => MiddlewareHandler[];

onEveryEngine("idempotency, if the client disconnects while lockRoute waits", (f) => {
  async function disconnectAndRetry(createOptions: (lock: MiddlewareHandler) => AppOptions) {
    const [name, { locks }, controller] = [f.name(), f.client(), new AbortController()];
    const app = createPaymentApp(f, createOptions(lockRoute(name, { locks, waitMs: 5000 })));
    const holder = await locks.acquire(name);
    const first = app.send({ signal: controller.signal });
    await vi.waitFor(async () => expect(await locks.inspect(name)).toMatchObject({ waiting: 1 }));
    controller.abort();
    const { status } = await first;
    await holder.release();
    return { status, retry: await app.send(), runCount: app.runs.count };
  }

  describe.each<[string, Arrange]>([
    ["as separate middleware", (guard, lock) => [guard, lock]],
    ["inside every()", (guard, lock) => [every(guard, lock)]],
  ])("%s", (_, arrange) => {
    it.each([
      ["by default", {}],
      ["if remember keeps every response", { remember: () => true }],
    ])("lets a retry run the handler %s", async (_, options) => {
      const result = await disconnectAndRetry((lock) => ({
        options,
        around: (guard) => arrange(guard, lock),
      }));
      expect(result).toMatchObject({ status: 499, retry: { status: 201 }, runCount: 1 });
    });
  });

  it("keeps the key if earlier middleware called commit()", async () => {
    const commit: MiddlewareHandler = (c, next) => {
      c.var.idempotency.commit();
      return next();
    };
    const { retry, runCount } = await disconnectAndRetry((lock) => ({
      around: (guard) => [guard, commit, lock],
    }));
    expect([await summarizeError(retry), runCount]).toEqual(["409 answer-not-kept", 0]);
  });

  it.each([201, 303, 500] as const)(
    "keeps the key if the handler calls lockRoute itself and then returns a %i",
    async (status) => {
      const result = await disconnectAndRetry((lock) => ({
        work: (c) => lock(c, async () => {}).then(() => c.text("paid", status)),
      }));
      expect(result).toMatchObject({ status, retry: { status }, runCount: 1 });
    },
  );
});
