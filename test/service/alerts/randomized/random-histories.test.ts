import { expect, it } from "vitest";
import { createRandom, type Random } from "../../../../packages/dev/testing/simulation/index.ts";
import type { Alert } from "../../../../packages/service/server/alerts/create-alert.ts";
import { onEveryEngine } from "../../../support/fixture.ts";
import { PROPERTY_SEED } from "../../../support/property-seed.ts";
import { sleep } from "../../../support/virtual-time/sleep.ts";
import {
  type AlertsFixture,
  MINUTE_MS,
  startAlertsFixture,
  WEBHOOK_URL,
} from "../service-with-webhook-fixture.ts";
import {
  type AlertSubject,
  findViolations,
  HOLD_THRESHOLD_MS,
  WAIT_THRESHOLD_MS,
  type WebhookMessage,
} from "./expected-alerts-model.ts";
import { simulateOverlappingJob, simulateScheduledJob, simulateSerialJob } from "./simulate-jobs.ts";
import { simulateLock } from "./simulate-locks.ts";

const DAY_MS = 86_400_000;
const PLAYED_MS = 150 * MINUTE_MS;
/** Set HOLDFAST_PROPERTY_SEED (for example, to 7) to generate different histories. */
const FIRST_SEED = 100 * PROPERTY_SEED;
const SEEDS = Array.from({ length: 6 }, (_, i) => FIRST_SEED + i);
const LIMIT = { timeout: 240_000 };

type Play = (
  scene: AlertsFixture,
  draw: (label: string) => Random,
  until: number,
) => Promise<AlertSubject | AlertSubject[]>[];

onEveryEngine("alerts for randomly generated histories", (fixture) => {
  async function compare(seed: number, play: Play): Promise<void> {
    const draw = (label: string) => createRandom(seed, label);
    // Wait out renewals and retries from the previous seed's killed processes.
    await sleep(DAY_MS);
    const scene = await startAlertsFixture(
      fixture,
      {},
      { heldMs: HOLD_THRESHOLD_MS, waitedMs: WAIT_THRESHOLD_MS, losses: false },
    );
    // Start at midnight so the scheduled job is due and failure messages show elapsed time.
    await sleep(DAY_MS - (Date.now() % DAY_MS));
    const until = Date.now() + PLAYED_MS;
    const [subjects, { received, calm }] = await Promise.all([
      Promise.all(play(scene, draw, until)),
      monitor(scene, draw("monitor"), until),
    ]);
    expect(subjects.flat().flatMap((subject) => findViolations(subject, received, calm).slice(0, 1))).toEqual(
      [],
    );
    expect(received.length).toBeGreaterThan(0);
  }

  it.each(SEEDS)("job alerts match the reference model (seed %i)", LIMIT, (seed) =>
    compare(seed, (scene, draw, until) => [
      simulateSerialJob(scene, "sync", draw("sync"), until),
      simulateSerialJob(scene, "import", draw("import"), until),
      simulateOverlappingJob(scene, "export", draw("export"), until),
      simulateScheduledJob(scene, "backup", draw("backup"), until),
    ]),
  );

  it.each(SEEDS)("long-hold and long-wait alerts match the reference model (seed %i)", LIMIT, (seed) =>
    compare(seed, (scene, draw, until) =>
      (["mutex", "semaphore", "readwrite"] as const).map((kind) =>
        simulateLock(scene, kind, draw(kind), until),
      ),
    ),
  );
});

/** Runs alert checks every minute on one or more instances, with a slow network and webhook outages. */
async function monitor(scene: AlertsFixture, random: Random, until: number) {
  const received: WebhookMessage[] = [];
  const calm: number[] = [];
  let failingMinutes = 0;
  const send = globalThis.fetch;
  globalThis.fetch = async (input, init) => {
    await sleep(random.whole(0, 100));
    if (String(input) !== WEBHOOK_URL) return send(input, init);
    if (failingMinutes > 0) return new Response(null, { status: 500 });
    const { alerts, resolved } = JSON.parse(String(init?.body)).data as Record<string, Alert[]>;
    for (const alert of [...(resolved ?? []), ...(alerts ?? [])]) {
      const { id, rule, name, text } = alert;
      const subject = `${rule === "failed" || rule === "overdue" ? "job" : rule} ${name}`;
      received.push({ at: Date.now(), subject, id, text, isEnd: resolved?.includes(alert) === true });
    }
    return new Response();
  };
  const instances = Array.from({ length: random.whole(1, 3) }, () => {
    const call = scene.startInstance();
    return random.chance(0.3) ? scene.checkInNewIsolate : () => call("GET", "/healthz");
  });
  for (let at = Date.now() + MINUTE_MS / 2; at < until; at += MINUTE_MS) {
    await sleep(at - Date.now());
    failingMinutes = random.chance(0.03) ? random.whole(1, 8) : failingMinutes - 1;
    await Promise.all(instances.map((check) => check()));
    if (failingMinutes < 0) calm.push(Date.now());
  }
  return { received, calm };
}
