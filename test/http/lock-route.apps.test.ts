import { type Context, Hono } from "hono";
import { streamText } from "hono/streaming";
import { expect, it, vi } from "vitest";
import { createLocks, type Lease, LockLostError, restStore } from "../../packages/sdk/core/index.ts";
import { type LockRouteOptions, lockRoute, type RouteLocks } from "../../packages/sdk/http/hono/index.ts";
import { gate } from "../support/event-order.ts";
import { onRealEngine, TOKEN } from "../support/fixture.ts";
import { serveApp, summarizeError } from "./payment-app.ts";

onRealEngine("lockRoute", (fixture) => {
  const store = () => restStore({ url: fixture.gateway.url, token: TOKEN });
  const locks = () => createLocks({ store: store() });
  type Handler = (c: Context, lease: Lease) => Response | Promise<Response>;

  function appWith(handler: Handler, options: Partial<LockRouteOptions> = {}) {
    const app = new Hono();
    app.post(
      "/invoices/:id",
      lockRoute(
        (c) => `invoice:${c.req.param("id")}`,
        { store: store(), ...options } as LockRouteOptions,
        (c) => handler(c, c.var.lease),
      ),
    );
    const post = async (id: string, signal?: AbortSignal) =>
      app.request(`http://app/invoices/${id}`, { method: "POST", ...(signal && { signal }) });
    return { app, post };
  }

  it("runs one request at a time per lock name, and releases the lock after each response", async () => {
    const id = fixture.name();
    const observer = locks();
    let entered = 0;
    let inside = 0;
    let most = 0;
    const { post } = appWith(
      async (c, lease) => {
        entered++;
        most = Math.max(most, ++inside);
        // Wait until every other request has entered or queued, so they all get a chance to overlap.
        await vi.waitFor(async () => {
          const { waiting } = await observer.inspect(`invoice:${id}`);
          expect(entered + waiting).toBe(10);
        }, 5000);
        inside--;
        return c.json({ fence: lease.fence });
      },
      { waitMs: 10_000 },
    );
    const answers = await Promise.all(Array.from({ length: 10 }, () => post(id)));
    const fences = await Promise.all(
      answers.map(async (answer) => ((await answer.json()) as { fence: number }).fence),
    );
    expect([most, new Set(fences).size]).toEqual([1, 10]);

    const impatient = appWith((c) => c.json({}, 201, { "set-cookie": "a=b" }), { maxHoldMs: 1000 });
    for (let i = 0; i < 5; i++) {
      const answer = await impatient.post(id);
      expect(`${answer.status} ${await answer.text()} ${answer.headers.getSetCookie()}`).toBe("201 {} a=b");
    }
  });

  it("returns 409 if the lock is held and 503 if the store is unreachable, both with Retry-After", async () => {
    const { post } = appWith((c) => c.text("in"));
    const id = fixture.name();
    await using _mine = await locks().acquire(`invoice:${id}`, { ttlMs: 1500 });
    expect(await summarizeError(await post(id))).toBe("409 held, retry after 2 s");
    expect((await post(fixture.name())).status).toBe(200);

    const dead = restStore({ url: "http://127.0.0.1:9", token: TOKEN, timeoutMs: 200 });
    const refused = await appWith((c) => c.text("in"), { store: dead }).post(id);
    expect(await summarizeError(refused)).toBe("503 unavailable, retry after 1 s");
  });

  it("holds the lock until a streamed body has ended", async () => {
    const { opened, open } = gate();
    const { post } = appWith((c) =>
      streamText(c, async (stream) => {
        await stream.write("one");
        await opened;
        await stream.write("two");
      }),
    );
    const id = fixture.name();
    const held = async () => (await locks().inspect(`invoice:${id}`)).held;
    const answer = await post(id);
    expect(await held()).toBe(true);
    open();
    expect(await answer.text()).toBe("onetwo");
    expect(await held()).toBe(false);
  });

  it.each(["a client disconnect", "a HEAD request", "a middleware that replaces the response"])(
    "holds the lock until the stream's producer finishes, despite %s",
    async (cause) => {
      const name = fixture.name();
      const [wrote, finish] = [gate(), gate()];
      const app = new Hono();
      if (cause.includes("replaces"))
        app.use(async (c, next) => {
          await next();
          c.res = new Response("other");
        });
      app.get(
        "/chat",
        lockRoute(name, { store: store() }, (c) =>
          streamText(c, async (stream) => {
            for (let i = 0; i < 10; i++) await stream.write("part");
            wrote.open();
            await finish.opened;
          }),
        ),
      );
      const answer = await app.request("/chat", { method: cause.includes("HEAD") ? "HEAD" : "GET" });
      await answer.body?.cancel();
      await wrote.opened;
      expect(await locks().tryAcquire(name)).toBeNull();
      finish.open();
      await expect.poll(async () => (await locks().inspect(name)).held, { timeout: 5000 }).toBe(false);
    },
  );

  it("cancels an endless unread body and releases the lock after maxHoldMs, without starving timers", async () => {
    const cancelled = gate();
    const endless = new ReadableStream({
      pull: (controller) => controller.enqueue(new Uint8Array(1024)),
      cancel: () => cancelled.open(),
    });
    const { post } = appWith(() => new Response(endless), { maxHoldMs: 2000 });
    const id = fixture.name();
    await (await post(id)).body?.cancel();
    await cancelled.opened;
    await expect
      .poll(async () => (await locks().inspect(`invoice:${id}`)).held, { timeout: 5000 })
      .toBe(false);
  });

  it("holds the lock until the end of a stream that started after timeoutMs", async () => {
    const [answered, wrote, finish] = [gate(), gate(), gate()];
    const { post } = appWith(
      async (c) => {
        await answered.opened;
        return streamText(c, async (stream) => {
          // This exceeds the stream's buffer, so it blocks unless the body is read.
          for (let i = 0; i < 10; i++) await stream.write("part");
          wrote.open();
          await finish.opened;
        });
      },
      { timeoutMs: 20 },
    );
    const id = fixture.name();
    const countHolders = async () => (await locks().inspect(`invoice:${id}`)).holders.length;
    expect((await post(id)).status).toBe(504);
    answered.open();
    await wrote.opened;
    expect(await countHolders()).toBe(1);
    finish.open();
    await expect.poll(countHolders, { timeout: 5000 }).toBe(0);
  });

  it("releases the lock after a HEAD request, although the body is never read", async () => {
    const name = fixture.name();
    const app = new Hono();
    app.get(
      "/",
      lockRoute(name, { store: store() }, (c) =>
        streamText(c, async (stream) => void (await stream.write("all"))),
      ),
    );
    expect((await app.request("/", { method: "HEAD" })).status).toBe(200);
    await expect.poll(async () => (await locks().inspect(name)).held, { timeout: 5000 }).toBe(false);
  });

  it("releases the lock before the client sees the end of the response", async () => {
    const { opened, open } = gate();
    const order: string[] = [];
    const over = locks();
    const slowly: RouteLocks = {
      async request(name, options, fn) {
        const result = await over.request(name, options, (lease) =>
          Promise.resolve(fn(lease)).finally(() => opened),
        );
        order.push("released");
        return result;
      },
    };
    const { post } = appWith((c) => streamText(c, async (stream) => void (await stream.write("all"))), {
      locks: slowly,
      store: undefined,
    } as never);
    const answer = await post(fixture.name());
    const reader = (answer.body as ReadableStream<Uint8Array>).getReader();
    expect(new TextDecoder().decode((await reader.read()).value)).toBe("all");
    const end = reader.read().then(({ done }) => order.push(`ended ${done}`));
    open();
    await end;
    expect(order).toEqual(["released", "ended true"]);
  });

  it("releases the lock if the handler throws", async () => {
    const { app, post } = appWith(() => {
      throw new Error("boom");
    });
    app.onError((_, c) => c.text("caught", 500));
    const id = fixture.name();
    for (let i = 0; i < 2; i++) expect((await post(id)).status).toBe(500);
    expect(await locks().inspect(`invoice:${id}`)).toMatchObject({ held: false });
  });

  it("releases the lock if @hono/node-server fails to build the response", async () => {
    const { app } = appWith((c) => c.body("", 204 as 200));
    app.onError((_, c) => c.text("invalid", 500));
    await using server = await serveApp(app);
    const id = fixture.name();
    expect((await fetch(`${server.url}/invoices/${id}`, { method: "POST" })).status).toBe(500);
    await expect
      .poll(async () => (await locks().inspect(`invoice:${id}`)).held, { timeout: 5000 })
      .toBe(false);
  });

  it("returns 503 instead of the handler's response if the lock is lost while the handler runs", async () => {
    const id = fixture.name();
    const seen: unknown[] = [];
    const { post } = appWith(
      async (c, lease) => {
        await locks().forceRelease(`invoice:${id}`);
        await vi.waitFor(() => expect(lease.signal.aborted).toBe(true), 5000);
        seen.push(lease.signal.reason);
        return c.json({ paid: true }, 201, { location: "/payments/1" });
      },
      { ttlMs: 300 },
    );
    const answer = await post(id);
    expect(answer.headers.has("location")).toBe(false);
    expect(await summarizeError(answer)).toBe("503 lost, retry after 1 s");
    expect(seen).toEqual([expect.any(LockLostError)]);
  });

  it("sends the handler's response if locks.close() is called while the handler runs", async () => {
    const closing = locks();
    let closed: Promise<void> | undefined;
    const { post } = appWith(
      (c) => {
        closed = closing.close();
        return c.text("paid", 201);
      },
      { locks: closing, store: undefined } as never,
    );
    const id = fixture.name();
    const answer = await post(id);
    expect(`${answer.status} ${await answer.text()}`).toBe("201 paid");
    await closed;
    expect((await locks().inspect(`invoice:${id}`)).held).toBe(false);
  });

  it("returns 499 and leaves the lock's queue if the client disconnects while waiting", async () => {
    const { post } = appWith((c) => c.text("in"), { waitMs: 60_000 });
    const id = fixture.name();
    const mine = await locks().acquire(`invoice:${id}`);
    const caller = new AbortController();
    const answer = post(id, caller.signal);
    const waiting = (count: number) =>
      vi.waitFor(async () => expect((await locks().inspect(`invoice:${id}`)).waiting).toBe(count), 5000);
    await waiting(1);
    caller.abort();
    expect((await answer).status).toBe(499);
    await waiting(0);
    await mine.release();
  });

  it("accepts an existing client as the locks option, and throws on invalid options", async () => {
    const { post } = appWith((c, lease) => c.text(lease.name), { locks: locks(), store: undefined } as never);
    expect(await (await post("shared")).text()).toBe("invoice:shared");
    const respond = () => new Response();
    expect(() => lockRoute("a", { locks: {} } as never, respond)).toThrow('"locks" option must be');
    const misspelt = { store: store(), ttl: 5 } as never;
    expect(() => lockRoute("a", misspelt, respond)).toThrow('unknown lockRoute option "ttl"');
  });
});
