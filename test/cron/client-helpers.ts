import { type FetchFault, faultyFetch } from "../../packages/dev/testing/index.ts";
import { restStore, type Script, systemClock } from "../../packages/sdk/core/index.ts";
import {
  acquireAndBeginJobScript,
  beginScript,
  finishAndReleaseJobScript,
  finishScript,
} from "../../packages/sdk/cron/commands/scripts.generated.ts";
import {
  type Cron,
  type CronEvent,
  type CronOptions,
  type CronRunOptions,
  createCron,
  createOnce,
  type JobStatus,
} from "../../packages/sdk/cron/index.ts";
import { gate } from "../support/event-order.ts";
import { disconnect, type Fixture, TOKEN } from "../support/fixture.ts";
import { onAttemptFailure } from "../support/isolate-failed-test-attempts.ts";

/** Creates a client with its own connection to the gateway, like a separate process. */
export function cronClient(fixture: Fixture, options: Partial<Omit<CronOptions, "store">> = {}) {
  const { clock = systemClock, ...rest } = options;
  const events: CronEvent[] = [];
  const network = faultyFetch();
  const store = restStore({ url: fixture.gateway.url, token: TOKEN, fetch: network.fetch, clock });
  const sharedOptions = { store, clock, onEvent: (event: CronEvent) => void events.push(event), ...rest };
  onAttemptFailure(() => disconnect(network));
  return {
    cron: createCron(sharedOptions),
    once: createOnce(sharedOptions),
    events,
    network,
    /** Blocks all subsequent requests and responses. */
    crash: () => disconnect(network),
  };
}

/** Matches requests that run `script`. */
export function runsScript(script: Script): NonNullable<FetchFault["when"]> {
  return (commands) =>
    commands.some(
      ([, scriptArg = ""]) =>
        [script.digest, script.keyLockingDigest].includes(scriptArg) || scriptArg.endsWith(script.source),
    );
}

/**
 * Matches requests that can start an attempt: a combined acquire and begin, or a `begin` with a nonzero fencing token.
 */
export const isBeginRequest: NonNullable<FetchFault["when"]> = (commands, count) =>
  runsScript(acquireAndBeginJobScript)(commands, count) ||
  (runsScript(beginScript)(commands, count) && commands.some((args) => args[3 + Number(args[2])] !== "0"));
export const isFinishRequest: NonNullable<FetchFault["when"]> = (commands, count) =>
  runsScript(finishAndReleaseJobScript)(commands, count) || runsScript(finishScript)(commands, count);

export function throwing(text: string): () => never {
  return () => {
    throw new Error(text);
  };
}

/** Starts a run that lasts until `end` is called or the test fails, and then returns `result`. */
export async function startRun<T>(cron: Cron, options: CronRunOptions, result?: T) {
  const [began, ended] = [gate(), gate()];
  const outcome = cron.run(options, async () => {
    began.open();
    await ended.opened;
    return result;
  });
  onAttemptFailure(ended.open);
  const earlyOutcome = await Promise.race([began.opened, outcome]);
  if (earlyOutcome) throw new Error(`the run did not begin: ${JSON.stringify(earlyOutcome)}`);
  // The race marked `outcome` as handled. Return a new promise so unexpected rejections are still reported.
  return { outcome: outcome.then(), end: ended.open };
}

export async function allJobs(cron: Cron, prefix: string): Promise<{ jobs: JobStatus[]; pages: number }> {
  const jobs: JobStatus[] = [];
  let pages = 0;
  for (let cursor: string | null = "0"; cursor !== null; pages++) {
    const page: Awaited<ReturnType<Cron["status"]>> = await cron.status({ prefix, cursor });
    jobs.push(...page.jobs);
    cursor = page.cursor;
  }
  return { jobs, pages };
}
