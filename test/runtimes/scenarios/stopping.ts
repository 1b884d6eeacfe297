import { createLocks, type Lease, LockLostError, type Locks } from "holdfast";
import { createCron, createOnce, step } from "holdfast/cron";
import { memoryStore } from "holdfast/memory";
import { equal, type Scenario, type ScenarioContext, until } from "./scenario.ts";

// Runtimes differ in who reads `signal.aborted`: Node's `fetch` does, but a native one doesn't. The outcome must depend
// only on whether the function took its signal, and on what it returned.

type Taker = { readonly signal: AbortSignal };
/** `stop` resolves once the function's signal has aborted. */
type Use = (argument: Taker, stop: () => Promise<void>, url: string) => Promise<unknown>;
type Work = (argument: Taker) => Promise<unknown>;
type Cause = "an abort" | "close()";

const IGNORING = "ignores its signal";
const send = (url: string, signal: AbortSignal) => fetch(url, { signal }).then((reply) => reply.text());
const ignore = () => {};

const USES: Record<string, Use> = {
  [IGNORING]: (_, stop) => stop(),
  "only takes it": ({ signal: _ }, stop) => stop(),
  "checks it first": async ({ signal }, stop) => signal.aborted || stop(),
  "checks it last": (argument, stop) => stop().then(() => argument.signal.aborted),
  "catches throwIfAborted()": ({ signal }, stop) =>
    stop()
      .then(() => signal.throwIfAborted())
      .catch(ignore),
  "catches an aborted fetch": ({ signal }, stop, url) =>
    stop()
      .then(() => send(url, signal))
      .catch(ignore),
  "uses Promise.allSettled": ({ signal }, stop, url) => Promise.allSettled([send(url, signal), stop()]),
  "adds a listener": ({ signal }, stop) =>
    Promise.all([new Promise((resolve) => signal.addEventListener("abort", resolve)), stop()]),
  "derives another signal": ({ signal }, stop, url) => {
    // edge-runtime has no `AbortSignal.any`.
    const derived = AbortSignal.any?.([signal]) ?? new Request(url, { signal }).signal;
    return stop()
      .then(() => send(url, derived))
      .catch(ignore);
  },
};

interface Api {
  /** Resolves to whether the work counts as finished. */
  run(work: Work): Promise<boolean>;
  /** Aborts the function's signal, without taking it. */
  abort(): unknown;
}

function createApis(locks: Locks, options: Parameters<typeof createOnce>[0]): Record<string, Api> {
  const controller = new AbortController();
  const { signal } = controller;
  /** The next call has its own locks, because `locks` may be closed. */
  function task(call: (settings: typeof options, work: Work, limits?: Taker) => Promise<unknown>): Api {
    async function run(work: Work): Promise<boolean> {
      await call({ ...options, locks }, work, { signal }).catch(ignore);
      let isFinished = true;
      await call(options, async () => {
        isFinished = false;
      });
      return isFinished;
    }
    return { run, abort: () => controller.abort() };
  }
  const job = { job: "job", occurrence: "1", overlap: "queue", whenRunning: "wait" } as const;
  let lease: Lease;
  return {
    once: task((settings, work, limits) => createOnce(settings)("key", work, limits)),
    job: task((settings, work, limits) => createCron(settings).run({ ...job, ...limits }, work)),
    step: task((settings, work, limits) =>
      createCron(settings).run({ ...job, ...limits }, (run) => step(run, "step", work)),
    ),
    request: {
      run: (work) =>
        locks
          .request("lock", (granted) => {
            lease = granted;
            return work(lease);
          })
          .then(
            () => true,
            (error: unknown) => (error instanceof LockLostError ? "result" in error : Promise.reject(error)),
          ),
      abort: () => locks.forceRelease("lock").then(() => lease.extend().catch(ignore)),
    },
  };
}

async function isFinished(
  { platform, gatewayUrl }: ScenarioContext,
  [apiName, cause, use, result]: [string, Cause, Use, unknown],
): Promise<boolean> {
  const options = { store: memoryStore(), ...platform };
  const locks = createLocks(options);
  const api = createApis(locks, options)[apiName] as Api;
  let closed: Promise<void> | undefined;

  /** Another callback's signal shows when the deadline has passed. */
  async function close(): Promise<void> {
    const witness = locks.request("witness", ({ signal }) => {
      closed = locks.close({ until: AbortSignal.abort() });
      return until(() => signal.aborted, "close() aborts a callback's signal");
    });
    await witness.catch(ignore);
  }

  const stop = async () => void (await (cause === "close()" ? close() : api.abort()));
  const outcome = await api.run((argument) => use(argument, stop, gatewayUrl).then(() => result));
  await closed;
  return outcome;
}

function shouldFinish(api: string, cause: Cause, use: string, result: unknown): boolean {
  if (cause === "close()") return use === IGNORING && api !== "step";
  return use === IGNORING || (result !== undefined && api !== "job");
}

export const stopping: Scenario = {
  name: "returning after an abort",
  async run(context) {
    const wrong: string[] = [];
    for (const api of ["once", "job", "step", "request"])
      for (const cause of ["an abort", "close()"] as const)
        for (const result of [undefined, "a value"])
          await Promise.all(
            Object.entries(USES).map(async ([label, use]) => {
              const outcome = await isFinished(context, [api, cause, use, result]);
              if (outcome !== shouldFinish(api, cause, label, result))
                wrong.push(`${api} ${label} and returns ${result} after ${cause}`);
            }),
          );
    equal(wrong, [], "the cases with a wrong outcome");
  },
};
