import { join } from "node:path";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { writePageModules } from "./write-snippet-modules.ts";

// Runs the lock guides' modules and examples verbatim under virtual time. worker-recipes.test.ts covers the Workers modules.

const { path } = writePageModules(["docs/guides/without-the-lock.md", "docs/guides/sharing.md"]);
const LAMBDA_EXAMPLE = join(import.meta.dirname, "../../examples/aws-lambda/src/handler.ts");
const EXAMPLES = join(import.meta.dirname, "../../examples/recipes/src");

onEveryEngine("the guides' code samples", (f) => {
  let loads = 0;
  const load = (recipe: string) => loadFile(path(recipe));
  const loadExample = (file: string) => loadFile(join(EXAMPLES, file));
  /** Loads a module as a separate process would, with database credentials in the environment. */
  function loadFile(file: string) {
    vi.stubEnv("UPSTASH_REDIS_REST_URL", f.gateway.url);
    vi.stubEnv("UPSTASH_REDIS_REST_TOKEN", TOKEN);
    onTestFinished(() => void vi.unstubAllEnvs());
    return import(`${file}?process=${++loads}`);
  }

  /** Drops all requests until the returned function is called. */
  function startOutage(): () => void {
    f.gateway.faults.inject({ action: "drop-request", times: Number.POSITIVE_INFINITY });
    onTestFinished(() => f.gateway.faults.clear());
    return () => f.gateway.faults.clear();
  }

  describe("a slot reserved during checkout", () => {
    it("is granted once for five concurrent calls by one user, and blocks other users until released", async () => {
      const [one, other] = [await loadExample("checkout/slots.ts"), await loadExample("checkout/slots.ts")];
      const [slot, second, ann, bob] = [f.name(), f.name(), f.name(), f.name()];
      const answers = await Promise.all([one, other, one, other, one].map(({ hold }) => hold(slot, ann)));
      expect(answers.sort()).toEqual([...Array(4).fill("already-yours"), "granted"]);
      expect([await one.hold(second, ann), await other.hold(slot, bob)]).toEqual(["granted", "taken"]);
      await other.freeAll(bob);
      expect(await other.hold(slot, bob)).toBe("taken");
      await other.free(second, ann);
      expect([await one.hold(slot, bob), await one.hold(second, ann)]).toEqual(["taken", "granted"]);
      await other.freeAll(ann);
      await expect(one.hold(slot, undefined)).rejects.toThrow("needs a slot and a user");
      expect([await one.hold(slot, bob), await one.hold(second, bob)]).toEqual(["granted", "granted"]);
    });

    it("expires even if its user asks again, and that user can't release the next holder's reservation", async () => {
      const [{ hold, freeAll }, slot, ann, bob] = [
        await loadExample("checkout/slots.ts"),
        f.name(),
        f.name(),
        f.name(),
      ];
      await hold(slot, ann);
      await sleep(9 * 60_000);
      expect(await hold(slot, ann)).toBe("already-yours");
      await sleep(2 * 60_000);
      expect(await hold(slot, bob)).toBe("granted");
      await freeAll(ann);
      expect(await hold(slot, ann)).toBe("taken");
    });
  });

  it("the AWS Lambda example responds before its timeout if an outage begins while it's running", async () => {
    const toDatabase = fetch;
    vi.stubEnv("PAYMENTS_URL", "https://payments.test");
    vi.stubGlobal("fetch", async (url: string, init: RequestInit) => {
      if (!url.startsWith("https://payments.test")) return toDatabase(url, init);
      if (init.method === "POST") startOutage();
      return Response.json({ paid: false });
    });
    onTestFinished(() => void vi.unstubAllGlobals());
    const { handler } = await loadFile(LAMBDA_EXAMPLE);
    const answer = handler({ pathParameters: { id: f.name() } }, { getRemainingTimeInMillis: () => 6000 });
    expect(await Promise.race([answer, sleep(6000)])).toMatchObject({ statusCode: 200 });
  });

  it("a cached page is rendered once for concurrent callers, but once per caller during an outage", async () => {
    const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
    onTestFinished(() => warn.mockRestore());
    const processes = [await load("cached-page.ts"), await load("cached-page.ts")];
    const render = vi.fn(() => sleep(500).then(() => "<html>"));
    const getAll = (pages = new Map<string, string>(), key = f.name()) => {
      const cache = {
        get: async () => pages.get(key),
        set: async (_: string, html: string) => pages.set(key, html),
      };
      return Promise.all(processes.map(({ getPage }) => getPage(key, cache, render)));
    };
    expect(await getAll()).toEqual(["<html>", "<html>"]);
    expect(render).toHaveBeenCalledOnce();
    startOutage();
    expect(await getAll()).toEqual(["<html>", "<html>"]);
    expect(render).toHaveBeenCalledTimes(3);
  });

  it("leader election has one leader before a three-minute outage, none during it, and one after it", async () => {
    const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
    onTestFinished(() => warn.mockRestore());
    const stop = new AbortController();
    const leading = new Set<number>();
    const work = async (signal: AbortSignal, fence: number) => {
      leading.add(fence);
      await new Promise((resolve) => signal.addEventListener("abort", resolve));
      leading.delete(fence);
    };
    const loops = [await load("leader.ts"), await load("leader.ts")].map(({ lead }) =>
      lead(work, stop.signal),
    );
    await sleep(5000);
    const before = [...leading];
    const endOutage = startOutage();
    await sleep(180_000);
    const during = [...leading];
    endOutage();
    await sleep(60_000);
    const after = [...leading];
    stop.abort();
    await Promise.all(loops);
    expect([before.length, during.length, after.length]).toEqual([1, 0, 1]);
    expect(after[0]).toBeGreaterThan(before[0] ?? Number.NaN);
  });

  it("debounce runs only the last call of each burst, even if the burst lasts longer than the debounce delay", async () => {
    const [processes, name] = [
      [await loadExample("debounce/debounce.ts"), await loadExample("debounce/debounce.ts")],
      f.name(),
    ];
    const ran: number[] = [];
    const calls = [0, 400, 800, 1200, 1600, 5000, 5300].map(async (atMs, i) => {
      await sleep(atMs);
      await processes[i % 3 === 0 ? 0 : 1].debounce(name, 1000, async () => void ran.push(atMs));
    });
    await Promise.all(calls);
    expect(ran).toEqual([1600, 5300]);
  });

  it("debounce runs only the last of 40 calls made within the debounce delay", async () => {
    const [{ debounce }, name] = [await loadExample("debounce/debounce.ts"), f.name()];
    const ran: number[] = [];
    const calls = Array.from({ length: 40 }, async (_, i) => {
      await sleep(i * 100);
      await debounce(name, 10_000, async () => void ran.push(i));
    });
    await Promise.all(calls);
    expect(ran).toEqual([39]);
  });

  it("callPartner streams at most 5 response bodies at a time for 20 concurrent calls", async () => {
    const { callPartner } = await load("partner.ts");
    const [streaming, toDatabase] = [{ now: 0, most: 0 }, fetch];
    const slowBody = () =>
      new ReadableStream({
        async start(body) {
          streaming.most = Math.max(streaming.most, ++streaming.now);
          await sleep(1000);
          streaming.now--;
          body.close();
        },
      });
    vi.stubGlobal("fetch", (url: string, init: RequestInit) =>
      url === "https://partner.test" ? Promise.resolve(new Response(slowBody())) : toDatabase(url, init),
    );
    onTestFinished(() => void vi.unstubAllGlobals());
    await Promise.all(Array.from({ length: 20 }, () => callPartner("https://partner.test")));
    expect(streaming.most).toBe(5);
  });

  it("callPartnerFor serves a tenant right away if another tenant has a backlog of 20 calls", async () => {
    const [{ callPartnerFor }, toDatabase] = [await load("partner.ts"), fetch];
    vi.stubGlobal("fetch", (url: string, init: RequestInit) =>
      url === "https://partner.test" ? sleep(3000).then(() => new Response()) : toDatabase(url, init),
    );
    onTestFinished(() => void vi.unstubAllGlobals());
    const backlog = Array.from({ length: 20 }, () => callPartnerFor("acme", "https://partner.test"));
    await sleep(500);
    const startedAt = Date.now();
    await callPartnerFor("globex", "https://partner.test");
    const elapsedMs = Date.now() - startedAt;
    await Promise.all(backlog);
    expect(elapsedMs).toBeLessThan(3500);
  });

  it("mayTry allows two attempts per minute", async () => {
    const [{ mayTry }, user] = [await loadExample("attempt-limit/may-try.ts"), f.name()];
    expect([await mayTry(user), await mayTry(user), await mayTry(user)]).toEqual([true, true, false]);
    await sleep(61_000);
    expect(await mayTry(user)).toBe(true);
  });

  it("callPartner aborts a call that hangs for a minute", async () => {
    const { callPartner } = await load("partner.ts");
    const toDatabase = fetch;
    vi.stubGlobal("fetch", (url: string, init: RequestInit) => {
      if (url !== "https://partner.test") return toDatabase(url, init);
      return new Promise((_, reject) =>
        init.signal?.addEventListener("abort", () => reject(init.signal?.reason)),
      );
    });
    onTestFinished(() => void vi.unstubAllGlobals());
    const call = Promise.race([callPartner("https://partner.test"), sleep(61_000)]);
    await expect(call).rejects.toMatchObject({ reason: "max-hold" });
  });

  it("forwardEvents releases its semaphore permit if the client disconnects before the upstream API responds", async () => {
    const { forwardEvents } = await loadExample("event-proxy/forward-events.ts");
    const toDatabase = fetch;
    let client = new AbortController();
    vi.stubGlobal("fetch", async (url: string, init: RequestInit) => {
      if (url !== "https://partner.test") return toDatabase(url, init);
      client.abort();
      init.signal?.throwIfAborted();
      throw new Error("The disconnect didn't abort the request to the partner.");
    });
    onTestFinished(() => void vi.unstubAllGlobals());
    // One more request than there are permits.
    for (let i = 0; i < 6; i++) {
      client = new AbortController();
      const request = new Request("https://app.test", { signal: client.signal });
      expect((await forwardEvents(request, "https://partner.test")).status).toBe(499);
    }
  });

  it("forwardEvents holds a semaphore permit until the client disconnects or the upstream request fails", async () => {
    const { forwardEvents } = await loadExample("event-proxy/forward-events.ts");
    const [cancel, toDatabase] = [vi.fn(), fetch];
    vi.stubGlobal("fetch", async (url: string, init: RequestInit) => {
      if (url === "https://down.test") throw new TypeError("fetch failed");
      return url === "https://partner.test"
        ? new Response(new ReadableStream({ cancel }))
        : toDatabase(url, init);
    });
    onTestFinished(() => void vi.unstubAllGlobals());
    const open = async (signal: AbortSignal, url = "https://partner.test"): Promise<number> =>
      (await forwardEvents(new Request("https://app.test", { signal }), url)).status;

    for (const round of [1, 2]) {
      const clients = new AbortController();
      await expect(open(clients.signal, "https://down.test")).rejects.toThrow("fetch failed");
      const statuses: number[] = [];
      for (let i = 0; i < 6; i++) statuses.push(await open(clients.signal));
      expect(statuses).toEqual([200, 200, 200, 200, 200, 429]);
      clients.abort();
      expect(await open(clients.signal)).toBe(499);
      await sleep(1000);
      expect(cancel).toHaveBeenCalledTimes(5 * round);
    }
  });
});
