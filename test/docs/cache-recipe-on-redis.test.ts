import { Redis } from "@upstash/redis";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { writePageModules } from "./write-snippet-modules.ts";

// Runs the cache stampede sample with an `@upstash/redis` cache on the database that holds the locks.

const { path } = writePageModules(["docs/guides/without-the-lock.md"]);
const CALLERS = 20;
const HTML = "<p>home</p>";
const ALL_SERVED = Array(CALLERS).fill(HTML);

const OUTAGES: [string, typeof fetch][] = [
  ["returns 503", async () => Response.json({ error: "down" }, { status: 503 })],
  ["refuses connections", () => Promise.reject(new TypeError("fetch failed"))],
  [
    "is out of quota",
    async () => Response.json({ error: "ERR max requests limit exceeded" }, { status: 400 }),
  ],
  [
    "stops responding",
    (_url, init) =>
      new Promise((_, reject) => init?.signal?.addEventListener("abort", () => reject(init.signal?.reason))),
  ],
];

/** Like `AbortSignal.timeout`, but follows virtual time. */
function cacheTimeout(): AbortSignal {
  const controller = new AbortController();
  setTimeout(() => controller.abort(), 1000);
  return controller.signal;
}

onEveryEngine("the cache stampede sample with its cache in Redis", (f) => {
  let loads = 0;
  beforeEach(() => {
    vi.stubEnv("UPSTASH_REDIS_REST_URL", f.gateway.url);
    vi.stubEnv("UPSTASH_REDIS_REST_TOKEN", TOKEN);
    vi.spyOn(console, "warn").mockImplementation(() => {});
    vi.spyOn(console, "error").mockImplementation(() => {});
  });
  afterEach(() => {
    vi.clearAllTimers();
    vi.unstubAllEnvs();
    vi.unstubAllGlobals();
    vi.restoreAllMocks();
  });

  async function startSite() {
    const network = vi.fn(fetch);
    vi.stubGlobal("fetch", network);
    const { getPage } = await import(`${path("cached-page.ts")}?process=${++loads}`);
    const redis = Redis.fromEnv({ enableTelemetry: false, signal: cacheTimeout });
    const page = f.name();
    const render = vi.fn(async () => HTML);
    const get = (): Promise<string> => getPage(page, redis, render);
    return { network, render, get, burst: () => Promise.all(Array.from({ length: CALLERS }, get)) };
  }

  it.each([HTML, ""])("renders %j once for all callers if Redis reports a miss as null", async (html) => {
    const { render, burst } = await startSite();
    render.mockResolvedValue(html);
    expect(await burst()).toEqual(Array(CALLERS).fill(html));
    expect(render).toHaveBeenCalledOnce();
  });

  it.each(OUTAGES)("serves all callers and logs the error if Redis %s from the start", async (_, outage) => {
    const { network, burst } = await startSite();
    network.mockImplementation(outage);
    expect(await burst()).toEqual(ALL_SERVED);
    expect(console.error).toHaveBeenCalled();
  });

  it.each(OUTAGES)("serves all callers if Redis %s during the render", async (_, outage) => {
    const { network, render, burst } = await startSite();
    render.mockImplementation(async () => {
      network.mockImplementation(outage);
      return HTML;
    });
    expect(await burst()).toEqual(ALL_SERVED);
  });

  it("rejects and lets the next caller render if the render fails", async () => {
    const { render, get } = await startSite();
    render.mockRejectedValueOnce(new Error("invalid template"));
    await expect(get()).rejects.toThrow("invalid template");
    expect(await get()).toBe(HTML);
  });
});
