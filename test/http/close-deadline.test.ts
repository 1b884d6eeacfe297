import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import type { IdempotentRun } from "../../packages/sdk/http/index.ts";
import { cronClient } from "../cron/client-helpers.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { callerOf } from "./payment-app.ts";
import { WRAPPERS } from "./wrappers.ts";

onEveryEngine("a handler that responds just after close()'s deadline", (f) => {
  describe.each(WRAPPERS)("in %s", (_, wrap) => {
    /** Resolves to the response that a retry gets from the next server. */
    async function retryAfter(use: (run: IdempotentRun) => unknown): Promise<string> {
      let { once } = cronClient(f);
      let closed: Promise<void> | undefined;
      function handler(_request: Request, run: IdempotentRun): Promise<Response> {
        use(run);
        closed = once.close({ until: AbortSignal.abort() });
        return sleep(100, new Response("paid"));
      }
      const send = callerOf(wrap(handler, { once: () => once }));
      await send();
      await closed;
      ({ once } = cronClient(f));
      return send();
    }

    it("has its response replayed only if it never took its signal", async () => {
      expect(await retryAfter((run) => run.scopedKey)).toBe("200 paid (replayed)");
      expect(await retryAfter((run) => run.signal)).toBe("409 answer-not-kept");
    });
  });
});
