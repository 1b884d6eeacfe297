import { afterEach, beforeEach, vi } from "vitest";
import { type Fixture, TOKEN } from "../support/fixture.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { writePageModules } from "./write-snippet-modules.ts";

export const never = () => new Promise<never>(() => {});
const ROUND_TRIP_MS = 50;
export const RENDER_MS = 3000;
export const CALLERS = 100;
/** A free Worker's limit for one invocation. */
export const MAX_REQUESTS = 50;
export const HTML = "<p>home</p>";
export const ALL_SERVED = Array(CALLERS).fill(HTML);

/** Runs the cache stampede sample verbatim under virtual time. Call it inside a suite. */
export function useCachedSite(f: Fixture) {
  const { path } = writePageModules(["docs/guides/without-the-lock.md"]);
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

  return startSite;
}
