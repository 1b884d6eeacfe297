import { setTimeout as sleep } from "node:timers/promises";
import { createCron, type Run } from "holdfast/cron";
import { fromEventBridge, requireDone, type ScheduledEvent } from "holdfast/cron/platforms";

const { REPORTS_URL = "" } = process.env;

// Lambda freezes the process when the handler returns, so the handler waits for background work.
const background: Promise<unknown>[] = [];
const cron = createCron({ host: "lambda", waitUntil: (work) => void background.push(work) });

export async function handler(event: ScheduledEvent, context: { getRemainingTimeInMillis(): number }) {
  const waitMs = Math.floor(context.getRemainingTimeInMillis() / 2);
  const terms = { overlap: "queue", whenRunning: "wait", waitMs } as const;
  try {
    return requireDone(await cron.run({ ...fromEventBridge(event), ...terms }, report));
  } finally {
    // After a timeout, Lambda would repeat finished work.
    const lastSecond = sleep(context.getRemainingTimeInMillis() - 1000, undefined, { ref: false });
    await Promise.race([Promise.all(background.splice(0)), lastSecond]);
  }
}

/** The work. `signal` aborts if the lease is lost or the run takes too long, since another run may then begin. */
async function report({ occurrence, signal }: Run): Promise<void> {
  const answer = await fetch(REPORTS_URL, { method: "POST", body: occurrence, signal });
  if (!answer.ok) throw new Error(`the report was refused: ${answer.status}`);
}
