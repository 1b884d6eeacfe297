import { type Clock, type Store, systemClock } from "holdfast";

/** A simulated process that can be paused or killed. It affects its client only through `clock` and `store`. */
export interface Machine {
  readonly clock: Clock;
  readonly store: Store;
  sleep(ms: number): Promise<void>;
  /** Suspends timers, requests, and responses. Resolves when the process resumes. */
  pause(ms: number): Promise<void>;
  kill(): void;
}

export function createMachine(database: Store): Machine {
  let running = Promise.resolve();
  const killed = new AbortController();
  const whenRunning = (act: () => void) => void running.then(() => killed.signal.aborted || act());
  const untilRunning = () => new Promise<void>(whenRunning);

  const clock: Clock = { ...systemClock, setTimeout: (fn, ms) => setTimeout(() => whenRunning(fn), ms) };
  const { subscribe } = database;
  const store: Store = {
    ...database,
    async run(...request) {
      await untilRunning();
      return database.run(...request).finally(untilRunning);
    },
    ...(subscribe && {
      subscribe: (channel, hear, signal) =>
        subscribe(
          channel,
          (message) => whenRunning(() => hear(message)),
          AbortSignal.any([signal, killed.signal]),
        ),
    }),
  };
  return {
    clock,
    store,
    sleep: (ms) => new Promise((resolve) => clock.setTimeout(resolve, ms)),
    pause(ms) {
      running = new Promise((resolve) => setTimeout(resolve, ms));
      return untilRunning();
    },
    kill: () => killed.abort(),
  };
}
