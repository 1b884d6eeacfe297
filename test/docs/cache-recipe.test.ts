import { expect, it } from "vitest";
import { onEveryEngine } from "../support/fixture.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { ALL_SERVED, HTML, RENDER_MS, useCachedSite } from "./cached-site.ts";

onEveryEngine("the cache stampede sample", (f) => {
  const startSite = useCachedSite(f);

  it.each([1, 5])("renders once for 100 concurrent callers across %i processes", async (count) => {
    const { render, burst } = await startSite(count);
    const started = Date.now();
    expect(await burst()).toEqual(ALL_SERVED);
    expect(render).toHaveBeenCalledOnce();
    expect(Date.now() - started).toBeLessThan(RENDER_MS + 1500);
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
});
