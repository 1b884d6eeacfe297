import { expect, it } from "vitest";
import { onEveryEngine } from "../support/fixture.ts";
import { compileSample, passTime, useNewNamespace } from "./recipe-helpers.ts";

const CASES = await Promise.all(
  [1000, 3000, 30_000].map(async (timeoutMs) => {
    const edits = { "ttlMs: 10_000": `ttlMs: ${timeoutMs}` };
    return [timeoutMs, await compileSample("examples/aws-lambda/src/handler.ts", edits)] as const;
  }),
);

onEveryEngine("the Lambda example with ttlMs set to the function's timeout", (f) => {
  useNewNamespace(f);

  it.each(CASES)(
    "keeps the lock during an outage if the work takes 90%% of a %i ms timeout",
    async (timeoutMs, start) => {
      const abortedAtEnd: boolean[] = [];
      async function paymentService(_url: string, { method, signal }: RequestInit) {
        if (method !== "POST") return Response.json({ paid: false });
        f.gateway.faults.inject({ action: "drop-request", times: Number.POSITIVE_INFINITY });
        await passTime(timeoutMs * 0.9);
        abortedAtEnd.push(Boolean(signal?.aborted));
        f.gateway.faults.clear();
        return new Response();
      }
      const { handler } = await start({ fetch: paymentService });
      const response = await handler(
        { pathParameters: { id: "42" } },
        { getRemainingTimeInMillis: () => timeoutMs - 10 },
      );
      expect([response.statusCode, abortedAtEnd]).toEqual([200, [false]]);
    },
  );
});
