import type { step as currentStep, Run } from "../../packages/sdk/cron/index.ts";

// A job with steps, for one build to leave half done and another to resume. Fixtures hold its steps, so changing them
// means recording again.

export interface StepCall {
  readonly name: string;
  readonly idempotencyKey: string;
  readonly interrupted: boolean;
}

export interface Billing {
  /** Returns the two charges. */
  readonly job: (run: Run) => Promise<unknown>;
  /** The steps whose functions have started. */
  readonly calls: readonly StepCall[];
}

export const CHARGES = { ann: { id: "ch_ann", at: new Date(0) }, bob: "ch_bob" } as const;
export const decline = (): Promise<never> => Promise.reject(new Error("declined"));

/** @param chargeBob - The fourth of five steps. */
export function createBilling(step: typeof currentStep, chargeBob = (): unknown => CHARGES.bob): Billing {
  const calls: StepCall[] = [];
  async function job(run: Run): Promise<unknown> {
    const trackedStep = <T>(name: string, fn: () => T) =>
      step(run, name, ({ idempotencyKey, interrupted }) => {
        calls.push({ name, idempotencyKey, interrupted });
        return fn();
      });
    const ann = await trackedStep("charge:ann", () => CHARGES.ann);
    await trackedStep("no result", () => {});
    await trackedStep("unstorable result", () => "x".repeat(2_000_000));
    const bob = await trackedStep("charge:bob", chargeBob);
    await trackedStep("receipts", () => {});
    return { ann, bob };
  }
  return { job, calls };
}

/** The calls of an attempt that resumes after `earlierCalls`, which ended with Bob's charge. */
export function remainingCalls(earlierCalls: readonly StepCall[], interrupted = false): object[] {
  return [
    { name: "charge:bob", idempotencyKey: earlierCalls.at(-1)?.idempotencyKey, interrupted },
    { name: "receipts", interrupted: false },
  ];
}
