import * as fc from "fast-check";
import { expect, it } from "vitest";
import { type CloudflareContext, cloudflareCron } from "../../../packages/sdk/cron/platforms/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";

// Cloudflare must see the same outcome from a wrapped `scheduled` handler as from its last attempt run unwrapped.

const attempts = fc.record({
  patch: fc.constantFrom("none", "assigned", "defined"),
  background: fc.array(fc.constantFrom("resolves", "rejects"), { maxLength: 2 }),
  throws: fc.constantFrom(false, false, true),
});
type Attempt = typeof attempts extends fc.Arbitrary<infer T> ? T : never;

/** Returns the number of `waitUntil` calls that the attempt's instrumentation saw. */
function play({ patch, background }: Attempt, ctx: CloudflareContext): number {
  const original = ctx.waitUntil.bind(ctx);
  let traced = 0;
  function value(work: Promise<unknown>): void {
    traced++;
    original(work);
  }
  if (patch === "assigned") ctx.waitUntil = value;
  if (patch === "defined") Object.defineProperty(ctx, "waitUntil", { value });
  for (const work of background)
    ctx.waitUntil(work === "rejects" ? Promise.reject(new Error("no")) : Promise.resolve());
  return traced;
}

type Scheduled = (
  trigger: { cron: string; scheduledTime: number },
  env: object,
  ctx: CloudflareContext,
) => unknown;

/** Cloudflare reports a failure if the handler or any `waitUntil` promise rejects. */
async function fire(list: readonly Attempt[], wrap: (handler: Scheduled) => Scheduled) {
  const left = [...list];
  const failures: Promise<boolean>[] = [];
  const watch = (work: Promise<unknown>) =>
    void failures.push(
      work.then(
        () => false,
        () => true,
      ),
    );
  let traced = 0;
  const scheduled = wrap((_trigger, _env, ctx) => {
    const attempt = left.shift() as Attempt;
    traced = play(attempt, ctx);
    if (attempt.throws) throw new Error("no");
  });
  await (async () =>
    scheduled({ cron: "* * * * *", scheduledTime: Date.now() }, {}, { waitUntil: watch }))().catch((error) =>
    watch(Promise.reject(error)),
  );
  return { hasFailed: (await Promise.all(failures)).includes(true), traced };
}

it("cloudflareCron reports the same outcome to Cloudflare as its last attempt would if run unwrapped", async () => {
  const property = fc.property(fc.array(attempts, { minLength: 1, maxLength: 3 }), async (list) => {
    const alone = await Promise.all(list.map((attempt) => fire([attempt], (handler) => handler)));
    const options = { store: memoryStore(), attempts: list.length, backoff: { firstMs: 1 } };
    const wrapped = await fire(list, (handler) => cloudflareCron("job", handler, options));
    expect(wrapped).toEqual(alone.find(({ hasFailed }) => !hasFailed) ?? alone.at(-1));
  });
  await fc.assert(property, { numRuns: 100 });
});
