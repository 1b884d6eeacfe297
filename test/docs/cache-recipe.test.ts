import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { writePageModules } from "./write-snippet-modules.ts";

// Runs the cache stampede sample verbatim under virtual time.

const { path } = writePageModules(["docs/guides/without-the-lock.md"]);
const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
const never = () => new Promise<never>(() => {});
const ROUND_TRIP_MS = 50;
const RENDER_MS = 3000;
const CALLERS = 100;
/** A free Worker's limit for one invocation. */
const MAX_REQUESTS = 50;
const HTML = "<p>home</p>";
const ALL_SERVED = Array(CALLERS).fill(HTML);

onEveryEngine("the cache stampede sample", (f) => {
  let loads = 0;
  beforeEach(() => void vi.spyOn(console, "warn").mockImplementation(() => {}));
  afterEach(() => {
    vi.clearAllTimers();
    vi.unstubAllEnvs();
    vi.unstubAllGlobals();
    vi.restoreAllMocks();
  });

  /** Starts processes that share an empty cache. Each has its own token, which identifies its requests. */
  async function startSite(count: number) {
    const [page, pages, toDatabase] = [f.name(), new Map<string, string>(), fetch];
    const render = vi.fn(() => sleep(RENDER_MS).then(() => HTML));
    const processes: { requests: number; isCutOff: boolean; get(): Promise<string> }[] = [];
    const send = async <T>(index: number, run: () => T) => {
      const sender = processes[index];
      if (sender) sender.requests++;
      await sleep(ROUND_TRIP_MS);
      return run();
    };
    vi.stubGlobal("fetch", (url: string, init: RequestInit) => {
      const headers = new Headers(init.headers);
      const index = Number(headers.get("authorization")?.split("-").at(-1));
      headers.set("authorization", `Bearer ${TOKEN}`);
      return send(index, () =>
        processes[index]?.isCutOff ? never() : toDatabase(url, { ...init, headers }),
      );
    });
    vi.stubEnv("UPSTASH_REDIS_REST_URL", f.gateway.url);
    for (let index = 0; index < count; index++) {
      const { getPage } = await import(`${path("cached-page.ts")}?process=${++loads}`);
      const cache = {
        get: (key: string) => send(index, () => pages.get(key)),
        set: (key: string, html: string) => send(index, () => pages.set(key, html)),
      };
      // The client reads its token on its first call.
      vi.stubEnv("UPSTASH_REDIS_REST_TOKEN", `process-${index}`);
      processes.push({ requests: 0, isCutOff: false, get: () => getPage(page, cache, render) });
      await getPage(f.name(), cache, async () => "");
    }
    for (const one of processes) one.requests = 0;
    const burst = (over = processes) =>
      Promise.all(
        Array.from({ length: CALLERS }, (_, i) => over[i % over.length]?.get().catch(({ code }) => code)),
      );
    const mostRequests = () => Math.max(...processes.map(({ requests }) => requests));
    return { processes, render, burst, mostRequests };
  }

  it.each([1, 5, CALLERS])("renders once for 100 concurrent callers across %i processes", async (count) => {
    const { render, burst } = await startSite(count);
    const started = Date.now();
    expect(await burst()).toEqual(ALL_SERVED);
    expect(render).toHaveBeenCalledOnce();
    expect(Date.now() - started).toBeLessThan(RENDER_MS + 1500);
  });

  it("renders once more and serves all other callers if the rendering process crashes", async () => {
    const { processes, render, burst, mostRequests } = await startSite(CALLERS + 1);
    const [doomed, ...others] = processes;
    await new Promise<void>((crashed) => {
      render.mockImplementationOnce(() => {
        if (doomed) doomed.isCutOff = true;
        crashed();
        return never();
      });
      void doomed?.get();
    });
    expect(await burst(others)).toEqual(ALL_SERVED);
    expect(render).toHaveBeenCalledTimes(2);
    expect(mostRequests()).toBeLessThanOrEqual(MAX_REQUESTS);
  });

  it("renders once more and serves all other callers if a render hangs", async () => {
    const { processes, render, burst, mostRequests } = await startSite(CALLERS + 1);
    const [hung, ...others] = processes;
    render.mockImplementationOnce(never);
    void hung?.get();
    await vi.waitFor(() => expect(render).toHaveBeenCalled());
    expect(await burst(others)).toEqual(ALL_SERVED);
    expect(render).toHaveBeenCalledTimes(2);
    expect(mostRequests()).toBeLessThanOrEqual(MAX_REQUESTS);
  });

  it.each([
    ["before the callers arrive", 0],
    ["during the render", 1000],
  ])("serves all callers if the database stops responding %s", async (_, afterMs) => {
    const { processes, burst } = await startSite(5);
    setTimeout(() => {
      for (const one of processes) one.isCutOff = true;
    }, afterMs);
    const started = Date.now();
    expect(await burst()).toEqual(ALL_SERVED);
    expect(Date.now() - started).toBeLessThan(afterMs + RENDER_MS + 3500);
  });

  it("finishes a slow render even if the lease is lost during an outage", async () => {
    const { processes, render } = await startSite(1);
    render.mockImplementation(async (signal?: AbortSignal) => {
      for (const one of processes) one.isCutOff = true;
      await sleep(6000);
      signal?.throwIfAborted();
      return HTML;
    });
    expect(await processes[0]?.get()).toBe(HTML);
  });

  it("times out waiting callers within 50 subrequests each if the render takes 20 seconds", async () => {
    const { render, burst, mostRequests } = await startSite(CALLERS);
    render.mockImplementation(() => sleep(20_000).then(() => HTML));
    const outcomes = await burst();
    expect(outcomes.toSorted()).toEqual([HTML, HTML, ...Array(CALLERS - 2).fill("timeout")]);
    // A second caller takes over after 10 seconds, and each render serves its own caller.
    expect(render).toHaveBeenCalledTimes(2);
    expect(mostRequests()).toBeLessThanOrEqual(MAX_REQUESTS);
  });

  it("serves all callers within 50 subrequests each if the render takes 15 seconds", async () => {
    const { render, burst, mostRequests } = await startSite(CALLERS);
    render.mockImplementation(() => sleep(15_000).then(() => HTML));
    expect(await burst()).toEqual(ALL_SERVED);
    expect(mostRequests()).toBeLessThanOrEqual(MAX_REQUESTS);
  });
});
