import { expect, it, vi } from "vitest";
import { onEveryEngine } from "../support/fixture.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { ALL_SERVED, CALLERS, HTML, MAX_REQUESTS, never, RENDER_MS, useCachedSite } from "./cached-site.ts";

onEveryEngine("the cache stampede sample, with a process for each caller", (f) => {
  const startSite = useCachedSite(f);

  it("renders once for 100 concurrent callers across 100 processes", async () => {
    const { render, burst } = await startSite(CALLERS);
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
