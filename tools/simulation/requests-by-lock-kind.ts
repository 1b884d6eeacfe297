import type { Random } from "../../packages/dev/testing/simulation/index.ts";
import { MAX_LOCKS_PER_WRITE } from "../../packages/sdk/core/commands/cluster-slots.ts";
import type {
  AcquireOptions,
  Lease,
  Locks,
  LockVerbs,
  RequestOptions,
  TryAcquireOptions,
} from "../../packages/sdk/core/index.ts";
import type { CallerBehavior } from "./scenarios.ts";

/** A lease, or an object based on one. */
export type HeldLease = Pick<Lease, "name" | "fence" | "signal" | "remainingMs" | "release"> &
  Partial<Pick<Lease, "extend" | "mode" | "names" | "handOver">>;

export type AcquireMethod = "acquire" | "tryAcquire" | "request";

/** One way to request a lock. Each operation picks one at random. */
export interface LockRequest {
  readonly names: readonly string[];
  readonly capacity: number;
  readonly weight: number;
  acquire(options: AcquireOptions): Promise<HeldLease>;
  tryAcquire?(options: TryAcquireOptions): Promise<HeldLease | null>;
  request?(options: RequestOptions, fn: (held: HeldLease) => Promise<void>): Promise<void>;
  /** Changes the lease's weight. Throws the lock's error if the change is rejected. */
  convert?(held: HeldLease, weight: number): Promise<unknown>;
  /** Reacquires the same lock within the lease. */
  nest?(held: HeldLease): Promise<HeldLease>;
  /** The methods that callers choose from. Default: all available. */
  readonly methods?: readonly AcquireMethod[];
  /** Always queues and waits without a timeout, regardless of the options. */
  readonly waitsForever?: boolean;
}

export type Primitive = (locks: Locks, behavior: CallerBehavior, random: Random) => LockRequest;

/** The capacity of a read/write lock. A writer takes all of it. */
const READ_WRITE_CAPACITY = 1_000_000_000;

const mutex: Primitive = (locks, { names }, random) => {
  const name = random.pick(names);
  return {
    names: [name],
    capacity: 1,
    weight: 1,
    acquire: (options) => locks.acquire(name, options),
    tryAcquire: (options) => locks.tryAcquire(name, options),
    request: (options, fn) => locks.request(name, options, fn),
  };
};

const rw: Primitive = (locks, { names, exclusive }, random) => {
  const name = random.pick(names);
  const { read, write, downgrade, upgrade } = locks.readWrite(name);
  const isReader = !random.chance(exclusive);
  return {
    ...pickMethods(isReader ? read : write),
    names: [name],
    capacity: READ_WRITE_CAPACITY,
    weight: isReader ? 1 : READ_WRITE_CAPACITY,
    // The granted object is the lease itself.
    convert: (held, weight) => (weight === 1 ? downgrade : upgrade)(held as Lease),
    nest: (held) => (isReader ? read : write).acquire({ within: held as Lease }),
  };
};

const semaphore: Primitive = (locks, { names, exclusive, permits }, random) => {
  const name = random.pick(names);
  const weight = random.chance(exclusive) ? permits : random.pick([1, 1, 1, 1, 2]);
  const { acquire, tryAcquire, request } = locks.semaphore(name, { permits });
  return {
    names: [name],
    capacity: permits,
    weight,
    acquire: (options) => acquire({ ...options, weight }),
    tryAcquire: (options) => tryAcquire({ ...options, weight }),
    request: (options, fn) => request({ ...options, weight }, fn),
  };
};

/** Multi-lock acquires that compete with single-lock acquires. */
const many: Primitive = (locks, behavior, random) => {
  if (random.chance(0.4)) return mutex(locks, behavior, random);
  const { names } = behavior;
  const selected = names.filter(() => random.chance(0.5));
  const lockNames = shuffled(selected.length > 0 ? selected : names, random);
  return {
    names: lockNames,
    capacity: 1,
    weight: 1,
    acquire: (options) => locks.acquireAll(lockNames, options),
  };
};

/** Falls back to a mutex in scenarios with so many locks that requesting half would make the call too large. */
const update: Primitive = (locks, behavior, random) =>
  (behavior.names.length > MAX_LOCKS_PER_WRITE ? mutex : many)(locks, behavior, random);

const election: Primitive = (locks, { names }, random) => {
  const name = random.pick(names);
  return {
    names: [name],
    capacity: 1,
    weight: 1,
    waitsForever: true,
    async acquire({ ttlMs, signal, metadata }) {
      const leadership = await locks.election(name).campaign({
        ...(ttlMs !== undefined && { ttlMs }),
        ...(signal && { signal }),
        ...(metadata !== undefined && { metadata }),
      });
      const { fence, signal: lostSignal, remainingMs, resign } = leadership;
      return { name, fence, signal: lostSignal, remainingMs, release: resign };
    },
  };
};

function shuffled(names: readonly string[], random: Random): string[] {
  const keyed = names.map((name) => ({ name, sortKey: random.between(0, 1) }));
  return keyed.sort((a, b) => a.sortKey - b.sortKey).map(({ name }) => name);
}

function pickMethods({
  acquire,
  tryAcquire,
  request,
}: LockVerbs): Pick<LockRequest, "acquire" | "tryAcquire" | "request"> {
  return { acquire, tryAcquire, request };
}

/** `update-workload.ts` turns `update` requests into `locks.update` and `locks.transaction` calls. */
export const PRIMITIVES = { mutex, rw, semaphore, many, election, update } as const;
export type PrimitiveName = keyof typeof PRIMITIVES;
export const PRIMITIVE_NAMES = Object.keys(PRIMITIVES) as PrimitiveName[];

/** What a run can simulate: a lock type, a quorum, or jobs. */
export const SIMULATION_KINDS = [...PRIMITIVE_NAMES, "quorum", "late-quorum", "cron", "once"] as const;
export type SimulationKind = (typeof SIMULATION_KINDS)[number];
