import { expect, it, onTestFinished, vi } from "vitest";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { loadRecipe } from "./fault-injection/load-recipe.ts";
import { writePageModules } from "./write-snippet-modules.ts";

// Runs the Workflows recipe's minutes-long scenarios under virtual time. worker-recipes.test.ts runs the recipe in
// workerd.

const { path } = writePageModules(["docs/guides/workflow-lock.md"]);
const startServer = await loadRecipe("workflow-lock", { runs: "in turn", call: undefined });
const startPatientServer = await loadRecipe("workflow-lock", {
  runs: "in turn",
  call: undefined,
  edits: { "limit: 20": "limit: 40" },
});
const IMPORT_URL = "https://importer.test";
const MINUTE_MS = 60_000;

/** Node's own `AbortSignal.timeout` doesn't follow virtual time. */
function timeout(ms: number): AbortSignal {
  const controller = new AbortController();
  setTimeout(() => controller.abort(new Error("timed out")), ms);
  return controller.signal;
}

interface StepConfig {
  readonly retries?: { readonly limit: number; readonly delay: number; readonly backoff?: string };
}
type Work = () => Promise<unknown>;

/** Retries a failed step, using Cloudflare's defaults unless overridden. */
const step = {
  async do(_name: string, ...rest: [Work] | [StepConfig, Work]) {
    const [{ retries = { limit: 5, delay: 10_000 } }, work] = rest.length === 1 ? [{}, ...rest] : rest;
    for (let failures = 0; ; failures++)
      try {
        return await work();
      } catch (error) {
        if (failures === retries.limit) throw error;
        await sleep(retries.backoff === "constant" ? retries.delay : retries.delay * 2 ** failures);
      }
  },
};

onEveryEngine("the Cloudflare Workflows sample", (f) => {
  let loads = 0;
  let subrequests = 0;
  const workersModule = () => ({
    env: { UPSTASH_REDIS_REST_URL: f.gateway.url, UPSTASH_REDIS_REST_TOKEN: TOKEN },
    waitUntil() {},
    WorkflowEntrypoint: class {},
  });

  /** Returns the importer's response statuses: `statuses`, then 200. */
  async function runImport(instanceId: string, statuses: number[] = [], steps = step): Promise<number[]> {
    vi.doMock("cloudflare:workers", workersModule);
    const [answers, toDatabase] = [[] as number[], fetch];
    vi.stubGlobal("fetch", async (url: string, init: RequestInit) => {
      subrequests++;
      if (url !== IMPORT_URL) return toDatabase(url, init);
      const status = statuses[answers.length] ?? 200;
      answers.push(status);
      return new Response(null, { status });
    });
    onTestFinished(() => {
      vi.unstubAllGlobals();
      vi.doUnmock("cloudflare:workers");
    });
    const { Import } = await import(`${path("workflow.ts")}?instance=${++loads}`);
    await new Import().run({ instanceId, payload: { url: IMPORT_URL } }, steps);
    return answers;
  }

  it("waits for a crashed instance's lease to expire and then runs", async () => {
    await f.client().locks.acquire("import", { ttlMs: 900_000 });
    expect(await runImport("after-a-dead-one")).toEqual([200]);
  });

  it("fits in the free plan's 50 subrequests after waiting almost an hour and retrying the import", async () => {
    await f.client().locks.acquire("import", { ttlMs: 59 * 60_000 });
    subrequests = 0;
    const failures = Array(5).fill(500);
    expect(await runImport("free-plan", failures)).toEqual([...failures, 200]);
    expect(subrequests).toBeLessThanOrEqual(50);
  });

  it.each(["run-7", "0 * * * *-1795256582000"])("runs with the instance ID %s", async (id) => {
    expect(await runImport(id)).toEqual([200]);
  });

  it("doesn't share a lease with another Workflow's instance that has the same ID", async () => {
    const fences: unknown[] = [];
    const neverUnlocking: typeof step = {
      async do(name, ...rest) {
        const result = name === "unlock" ? undefined : await step.do(name, ...rest);
        if (name === "lock") fences.push(Object(result).fence);
        return result;
      },
    };
    await runImport("order-42", [], neverUnlocking);
    await runImport("order-42", [], neverUnlocking);
    await f.client().locks.forceRelease("import");
    expect(new Set(fences).size).toBe(2);
  });

  it.each([200, 500])(
    "keeps the lock if a server closes its client after a step whose request gets a %i",
    async (status) => {
      const { Import, locks } = await startServer({
        modules: { "cloudflare:workers": workersModule() },
        globals: { fetch: async () => new Response(null, { status }) },
      });
      const isHeld = async () => (await f.client().locks.inspect("import")).held;
      let wasHeldAfterClose = false;
      const closingAfterImport: typeof step = {
        do: (name, ...rest) =>
          step.do(name, ...rest).finally(async () => {
            if (name !== "import") return;
            await locks.close();
            wasHeldAfterClose = await isHeld();
          }),
      };
      const run = new Import().run({ payload: { url: IMPORT_URL } }, closingAfterImport);
      await (status === 200 ? run : expect(run).rejects.toThrow("Import failed: 500"));
      expect([wasHeldAfterClose, await isHeld()]).toEqual([true, false]);
    },
  );

  /** Runs one instance, whose requests go to `importer`. Returns "done" or the error's message. */
  async function runWith(importer: (signal?: AbortSignal) => Promise<Response>, start = startServer) {
    const { Import } = await start({
      modules: { "cloudflare:workers": workersModule() },
      globals: {
        AbortSignal: { timeout },
        fetch: (_: string, init: { signal?: AbortSignal }) => importer(init.signal),
      },
    });
    return new Import().run({ payload: { url: IMPORT_URL } }, step).then(
      () => "done",
      ({ message }: Error) => message,
    );
  }

  it("keeps the lease for its last retry if every earlier attempt fails after almost nine minutes", async () => {
    let attempts = 0;
    const importer = async () => {
      await sleep(9 * MINUTE_MS - 1000);
      return new Response(null, { status: ++attempts < 6 ? 500 : 200 });
    };
    expect([await runWith(importer), attempts]).toEqual(["done", 6]);
  });

  it("cancels a request before the step times out or another instance starts if the importer hangs", async () => {
    const requests: { startedAt: number; endedAt: number }[] = [];
    const importer = async (signal?: AbortSignal) => {
      const startedAt = Date.now();
      await new Promise((resolve) => {
        setTimeout(resolve, requests.length === 0 ? 20 * MINUTE_MS : 1000);
        signal?.addEventListener("abort", resolve);
      });
      requests.push({ startedAt, endedAt: Date.now() });
      signal?.throwIfAborted();
      return new Response();
    };
    expect(await Promise.all([runWith(importer), runWith(importer)])).toEqual(["done", "done"]);
    for (const [i, { startedAt, endedAt }] of requests.entries()) {
      expect(startedAt).toBeGreaterThanOrEqual(requests[i - 1]?.endedAt ?? 0);
      expect(endedAt - startedAt).toBeLessThan(10 * MINUTE_MS);
    }
  });

  it.each([
    [21, "as printed", startServer],
    [25, "raised", startPatientServer],
  ])("runs %i of 25 instances that start together if the retry limit is %s", async (count, _, start) => {
    const importer = () => sleep(2000).then(() => new Response());
    const outcomes = await Promise.all(Array.from({ length: 25 }, () => runWith(importer, start)));
    expect(outcomes.sort().reverse()).toEqual([
      ...Array(count).fill("done"),
      ...Array(25 - count).fill("another import is running"),
    ]);
  });

  it("retries the import after a 500 response", async () => {
    expect(await runImport("refused-at-first", [500])).toEqual([500, 200]);
  });

  it("gets the same lease back if the lock step runs twice", async () => {
    const twice: typeof step = {
      async do(name, ...rest) {
        const result = await step.do(name, ...rest);
        if (name === "lock")
          expect(await step.do(name, ...rest)).toMatchObject({ fence: Object(result).fence });
        return result;
      },
    };
    expect(await runImport("repeated-step", [], twice)).toEqual([200]);
  });
});
