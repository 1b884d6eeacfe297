import { once } from "node:events";
import type { RequestListener } from "node:http";
import { vi } from "vitest";
import { gate } from "../../support/event-order.ts";
import { CALLS, type Phase, type Visit, WAIT_MS } from "./calls.ts";

/** What a request reports before it continues. `canceling` comes from its visitor, which disconnects on the response. */
export type Step = "sending" | "replied" | "subscribed" | "working" | "canceling";

export interface VisitRequest extends Omit<Visit, "ctx" | "signal"> {
  /** A key of `CALLS`. */
  readonly call: string;
  readonly reportUrl: string;
  readonly willCancel: boolean;
}

/** The Worker continues once this settles. `dropped` resolves if workerd ends the request first. */
type StepListener = (step: Step, dropped: Promise<unknown>) => unknown;

export interface Urls {
  readonly worker: string;
  /** The server that runs `receiveSteps`. */
  readonly steps: string;
}

const listenersByVisit = new Map<string, StepListener>();

export const receiveSteps: RequestListener = async (request, response) => {
  const [, visitId = "", step] = (request.url ?? "").split("/");
  await listenersByVisit.get(visitId)?.(step as Step, once(response, "close"));
  response.end("done");
};

/** The callers of one lock or key, and the work that they ran. */
class Callers {
  /** The caller of each run, in order. */
  readonly runs: string[] = [];
  didOverlap = false;
  #runningCount = 0;
  readonly #urls: Urls;
  readonly #target: Pick<VisitRequest, "call" | "name" | "scheduledTime">;

  constructor(urls: Urls, call: string) {
    this.#urls = urls;
    this.#target = {
      call,
      name: crypto.randomUUID(),
      scheduledTime: new Date().setUTCMinutes(0, 0, 0),
    };
  }

  /** Resolves to "served" or the call's error. */
  async visit(caller: string, onStep: StepListener = () => {}, waitMs = WAIT_MS): Promise<string> {
    const visitId = crypto.randomUUID();
    listenersByVisit.set(visitId, async (step, dropped) => {
      if (step !== "working") return onStep(step, dropped);
      this.runs.push(caller);
      if (++this.#runningCount > 1) this.didOverlap = true;
      await Promise.race([onStep(step, dropped), dropped]);
      this.#runningCount--;
    });
    const reportUrl = `${this.#urls.steps}/${visitId}`;
    const visit: VisitRequest = { ...this.#target, waitMs, reportUrl, willCancel: caller === "canceled" };
    return (await fetch(this.#urls.worker, { method: "POST", body: JSON.stringify(visit) })).text();
  }
}

export function callWithoutCanceling(urls: Urls, call: string): Promise<string> {
  return new Callers(urls, call).visit("first");
}

/** Returns a function that's given each of a request's steps and says whether the request has reached `phase`. */
function detectPhase(phase: Phase, grantingReply: number): (step: Step) => boolean {
  let replyCount = 0;
  let hasWorked = false;
  return (step) => {
    if (step === "replied") replyCount++;
    hasWorked ||= step === "working";
    return {
      "before the first reply": replyCount === grantingReply,
      "while it's queued": step === "subscribed",
      "while it works": step === "working",
      "during the release": hasWorked && step === "sending",
    }[phase];
  };
}

/** Pauses a request in `phase` and cancels it. If it's still running, it continues once `resumed` resolves. */
async function cancelRequest(
  callers: Callers,
  hasReachedPhase: (step: Step) => boolean,
  resumed: Promise<void>,
): Promise<{ readonly dropped: Promise<unknown> }> {
  const paused = gate();
  let pausedStep: { readonly dropped: Promise<unknown> } | undefined;
  const result = await callers.visit("canceled", (step, dropped) => {
    if (step === "canceling") return paused.opened;
    if (pausedStep || !hasReachedPhase(step)) return undefined;
    pausedStep = { dropped };
    paused.open();
    return resumed;
  });
  // A background release may start after the response.
  return vi.waitFor(() => {
    if (!pausedStep) throw new Error(`the request ended without reaching the phase: ${result}`);
    return pausedStep;
  }, WAIT_MS);
}

/** Cancels one request in `phase`, and resolves to what the next caller gets: "served", "stays held", or a problem. */
export async function cancelAndCallAgain(urls: Urls, call: string, phase: Phase): Promise<string> {
  const { staysHeld, deduplicates, grantingReply = 1 } = CALLS[call] ?? {};
  const callers = new Callers(urls, call);
  const resume = gate();
  let holderResult: Promise<string> | undefined;
  if (phase === "while it's queued") {
    const holding = gate();
    holderResult = callers.visit("holder", (step) => {
      if (step !== "working") return undefined;
      holding.open();
      return resume.opened;
    });
    await Promise.race([holding.opened, holderResult]);
  }
  const { dropped } = await cancelRequest(callers, detectPhase(phase, grantingReply), resume.opened);

  if (staysHeld?.includes(phase)) {
    await dropped;
    const result = await callers.visit("next", undefined, 0);
    return /busy|timeout|quorum|Exceeded \d+ attempts/i.test(result) ? "stays held" : result;
  }
  // Resume the others only after the next caller has tried, so that it gets a chance to overlap with them.
  const callAgain = () => callers.visit("next", (step) => step === "replied" && resume.open());
  await vi.waitFor(
    async () => {
      const result = await callAgain();
      if (result !== "served") throw new Error(result);
    },
    { timeout: WAIT_MS, interval: 200 },
  );
  const { runs, didOverlap } = callers;
  if (didOverlap) return `work overlapped: ${runs.join(", ")}`;
  if (runs.length > (deduplicates ? 1 : new Set(runs).size)) return `work ran again: ${runs.join(", ")}`;
  return holderResult ?? "served";
}
