import * as fc from "fast-check";
import { expect, it, vi } from "vitest";
import { faultyFetch } from "../../packages/dev/testing/index.ts";
import { restStore } from "../../packages/sdk/core/index.ts";
import { createLockManager } from "../../packages/sdk/web-locks/index.ts";
import { WAIT_OPTIONS } from "../core/waiting/waiter-and-queue-helpers.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { queryModes } from "./request-helpers.ts";

// Runs random call sequences over a network that delays, duplicates, and drops messages. The manager must match the
// specification's algorithms on every call, with the one exception that `Model.stolenReservations` describes.

type Call =
  | {
      readonly type: "request";
      readonly name: number;
      readonly options: LockOptions;
      readonly abortable: boolean;
    }
  | { readonly type: "release" | "abort"; readonly which: number };

const request = fc.record({
  type: fc.constant("request" as const),
  name: fc.nat(1),
  abortable: fc.boolean(),
  options: fc.oneof(
    { weight: 4, arbitrary: fc.constantFrom<LockOptions>({}, { mode: "shared" }) },
    { weight: 1, arbitrary: fc.constantFrom<LockOptions>({ ifAvailable: true }, { steal: true }) },
    { weight: 1, arbitrary: fc.constant<LockOptions>({ ifAvailable: true, mode: "shared" }) },
  ),
});
const end = fc.record({ type: fc.constantFrom("release" as const, "abort" as const), which: fc.nat(20) });
const call: fc.Arbitrary<Call> = fc.oneof({ weight: 3, arbitrary: request }, { weight: 4, arbitrary: end });
/** Groups of concurrent calls. */
const bursts = fc.array(fc.array(call, { minLength: 1, maxLength: 4 }), { minLength: 3, maxLength: 8 });
const FAULTS = ["delay-request", "delay-reply", "drop-reply", "duplicate"] as const;
type Fault = (typeof FAULTS)[number] | "none";
/** Faults are applied in order to every other request, so retries succeed. */
const faults = fc.array(fc.constantFrom<Fault>("none", ...FAULTS), { minLength: 1, maxLength: 12 });

const ask = (options: LockOptions = {}): Call => ({ type: "request", name: 0, options, abortable: true });
const RELEASE: Call = { type: "release", which: 0 };
const ABORT: Call = { type: "abort", which: 0 };
/** Sequences that steal a lock while it's being handed to a waiter. Few seeds generate one. */
const STEALS_DURING_HANDOFF: Call[][][] = [
  [[ask(), ask(), ask({ mode: "shared" })], [RELEASE, ask({ steal: true })], [RELEASE], [RELEASE]],
  [[ask(), ask()], [RELEASE, ask({ steal: true }), ABORT], [RELEASE]],
];

/** The state of a request, as its caller sees it. */
type Fate = "waiting" | "held" | "null" | "released" | "stolen" | "aborted";

interface Entry {
  readonly name: string;
  readonly mode: LockMode;
  readonly abortable: boolean;
  fate: Fate;
}

/** A request to the manager. */
class Asked {
  fate: Fate = "waiting";
  readonly #end = Promise.withResolvers<void>();
  readonly #stop = new AbortController();

  constructor(manager: LockManager, { name, abortable }: Entry, options: LockOptions) {
    const { signal } = this.#stop;
    manager
      .request(name, { ...options, ...(abortable && { signal }) }, (lock) => {
        this.fate = lock ? "held" : "null";
        return lock ? this.#end.promise : undefined;
      })
      .then(
        () => {
          if (this.fate === "held") this.fate = "released";
        },
        (error) => {
          this.fate = error === signal.reason ? "aborted" : error.name === "AbortError" ? "stolen" : error;
        },
      );
  }
  release(): void {
    this.#end.resolve();
  }
  abort(): void {
    this.#stop.abort();
  }
}

/**
 * The specification's algorithms (4.1 to 4.6) for one origin. Each step runs as soon as it's enqueued. A lock granted
 * after its signal aborts is released immediately.
 */
class Model {
  readonly entries: Entry[] = [];
  readonly #held = new Set<Entry>();
  /** Waiters that were granted the lock during this burst. */
  readonly #reserved = new Set<Entry>();
  #queue: Entry[] = [];

  request(name: string, options: LockOptions, abortable: boolean): Entry {
    const { mode = "exclusive", ifAvailable = false, steal = false } = options;
    const entry: Entry = { name, mode, abortable: abortable && !ifAvailable && !steal, fate: "waiting" };
    this.entries.push(entry);
    if (steal) {
      for (const lock of this.#held) if (lock.name === name) this.#drop(lock, "stolen");
      this.#queue.unshift(entry);
    } else this.#queue.push(entry);
    this.#process(name);
    this.#reserved.delete(entry);
    if (ifAvailable && entry.fate === "waiting") {
      this.#queue.pop();
      entry.fate = "null";
    }
    return entry;
  }

  release(entry: Entry): void {
    if (this.#held.has(entry)) this.#drop(entry, "released");
    this.#process(entry.name);
  }

  abort(entry: Entry): void {
    if (entry.fate !== "waiting" && !this.#reserved.has(entry)) return;
    this.#queue = this.#queue.filter((one) => one !== entry);
    this.#drop(entry, "aborted");
    this.#process(entry.name);
  }

  /**
   * A waiter has to confirm its reservation, so a steal can arrive first. The specification would reject that request,
   * but its callback hasn't started, so the manager queues it again at the back.
   */
  stolenReservations(): Entry[] {
    return [...this.#reserved].filter(({ fate }) => fate === "stolen");
  }

  endBurst(requeued: readonly Entry[]): void {
    for (const entry of requeued) entry.fate = "waiting";
    this.#queue.push(...requeued);
    this.#reserved.clear();
  }

  snapshot(name: string): { held: string[]; pending: string[] } {
    const modes = (entries: Iterable<Entry>) =>
      [...entries].filter((entry) => entry.name === name).map(({ mode }) => mode);
    return { held: modes(this.#held), pending: modes(this.#queue) };
  }

  #drop(entry: Entry, fate: Fate): void {
    this.#held.delete(entry);
    entry.fate = fate;
  }

  /** Grants the lock to requests at the front of the queue while their modes are compatible. */
  #process(name: string): void {
    for (const entry of this.#queue.filter((one) => one.name === name)) {
      const others = [...this.#held].filter((lock) => lock.name === name);
      if (others.some((lock) => entry.mode === "exclusive" || lock.mode === "exclusive")) return;
      this.#queue.splice(this.#queue.indexOf(entry), 1);
      this.#held.add(entry);
      this.#reserved.add(entry);
      entry.fate = "held";
    }
  }
}

onEveryEngine("LockManager compared with a model of the Web Locks specification", (f) => {
  it("matches the model for random call sequences despite network faults", { timeout: 60_000 }, async () => {
    await fc.assert(
      fc.property(bursts, faults, async (drawn, befalls) => {
        const network = faultyFetch();
        const retry = { minDelayMs: 1, maxDelayMs: 1 };
        const store = restStore({ url: f.gateway.url, token: TOKEN, fetch: network.fetch, retry });
        const { locks } = f.client({ store, namespace: f.name() });
        const manager = createLockManager(locks);
        const names = [f.name(), f.name()];
        const model = new Model();
        const asked: Asked[] = [];
        let sent = 0;
        for (const action of FAULTS)
          network.fail({
            action,
            delayMs: 5,
            times: Number.POSITIVE_INFINITY,
            when: (commands) => {
              if (commands.length === 0) return false;
              if (action === "delay-request") sent++;
              return sent % 2 === 0 && befalls[(sent / 2) % befalls.length] === action;
            },
          } as Parameters<typeof network.fail>[0]);

        for (const burst of drawn) {
          // Before making the calls, determine which locks can be released and which requests can be aborted.
          const among = {
            release: model.entries.filter(({ fate }) => fate === "held"),
            abort: model.entries.filter(({ fate, abortable }) => fate === "waiting" && abortable),
          };
          for (const one of burst) {
            if (one.type === "request") {
              const entry = model.request(names[one.name] ?? "", one.options, one.abortable);
              asked.push(new Asked(manager, entry, one.options));
              continue;
            }
            const entry = among[one.type][one.which % Math.max(among[one.type].length, 1)];
            if (!entry) continue;
            model[one.type](entry);
            asked[model.entries.indexOf(entry)]?.[one.type]();
            // Let the callback's promise settle, which sends the release.
            if (one.type === "release") await Promise.resolve();
          }
          model.endBurst(await waitForRequeued(manager, model, asked));
          for (const name of names)
            expect(sorted(await queryModes(manager, name))).toEqual(sorted(model.snapshot(name)));
          await vi.waitFor(
            () => expect(asked.map(({ fate }) => fate)).toEqual(model.entries.map(({ fate }) => fate)),
            WAIT_OPTIONS,
          );
        }
        for (const one of asked) one.release();
      }),
      {
        numRuns: 12 + 2 * STEALS_DURING_HANDOFF.length,
        examples: STEALS_DURING_HANDOFF.flatMap((calls): [Call[][], Fault[]][] => [
          [calls, ["none"]],
          [calls, ["delay-request"]],
        ]),
      },
    );
  });
});

/** Waits until each request whose reservation was stolen has either rejected or queued again, and returns the latter. */
async function waitForRequeued(
  manager: LockManager,
  model: Model,
  asked: readonly Asked[],
): Promise<Entry[]> {
  const stolen = model.stolenReservations();
  if (stolen.length === 0) return [];
  const otherWaiters = model.entries.filter(({ fate }) => fate === "waiting");
  return vi.waitFor(async () => {
    const { pending } = await manager.query();
    const requeued = stolen.filter((entry) => asked[model.entries.indexOf(entry)]?.fate === "waiting");
    expect(pending).toHaveLength(otherWaiters.length + requeued.length);
    return requeued;
  }, WAIT_OPTIONS);
}

/** The order of holders is undefined. */
function sorted({ held, pending }: { held: string[]; pending: string[] }) {
  return { held: held.toSorted(), pending };
}
