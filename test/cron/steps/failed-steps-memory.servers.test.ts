import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { expect, it, vi } from "vitest";
import { createCron, createOnce, step } from "../../../packages/sdk/cron/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { range } from "./resume-helpers.ts";

setFlagsFromString("--expose-gc");
const collectGarbage = runInNewContext("gc") as () => void;

/** Keeps each signal, as Node's `fetch` does until its response is collected. */
function createFailingProvider() {
  const [signals, responses] = [[] as AbortSignal[], [] as WeakRef<Response>[]];
  return {
    call({ signal }: { readonly signal: AbortSignal }): Response {
      const response = new Response("Bad Gateway", { status: 502 });
      signals.push(signal);
      responses.push(new WeakRef(response));
      return response;
    },
    expectKept: (count: number) =>
      vi.waitFor(() => {
        collectGarbage();
        expect(responses.filter((response) => response.deref())).toHaveLength(count);
      }, 5000),
  };
}

it("a run keeps only its first ten failed steps' responses, and still counts them all", async () => {
  const provider = createFailingProvider();
  const outcome = createCron({ store: memoryStore() }).run(
    { job: "billing", occurrence: "1" },
    async (run) => {
      for (const id of range(50)) await step(run, `charge:${id}`, provider.call).catch(() => {});
      await step(run, "report", () => {});
      await provider.expectKept(10);
    },
  );
  await expect(outcome).rejects.toMatchObject({
    message: expect.stringMatching(/^50 steps didn't finish \("charge:0", .*…\): .* 502[^.]*\.$/),
    cause: { cause: { response: { status: 502 } } },
  });
});

it("a signal that outlives its call doesn't keep the call's result or error", async () => {
  const [provider, once] = [createFailingProvider(), createOnce({ store: memoryStore() })];
  for (const id of range(5)) {
    await once(`returned:${id}`, provider.call).then(() => {});
    await once(`thrown:${id}`, (run) => Promise.reject(provider.call(run))).catch(() => {});
  }
  await once("last", () => {});
  await provider.expectKept(0);
});
