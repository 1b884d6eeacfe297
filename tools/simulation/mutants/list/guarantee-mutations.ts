import type { MutationsByFile } from "../load-mutant.ts";

/** Bugs where a lease reports its state accurately, but the caller doesn't get what it requested. */
export const GUARANTEE_MUTATIONS: MutationsByFile = {
  "core/calls/shutdown.ts": {
    "close-releases-what-was-handed-over": {
      description: "close() releases a lease on which its adopter relies.",
      find: "if (lease.isHandedOver && !shouldKeep(lease)) continue;",
      replace: "",
      primitive: "semaphore",
      scene: "busy",
      faults: [],
      seed: 4,
    },
  },
  "core/lease/manager.ts": {
    "one-back-off-for-all-shards": {
      description: "A shard that does not answer delays the renewals on the others.",
      find: "(name) => commands.slotOf(name)",
      replace: "() => 0",
      primitive: "semaphore",
      scene: "bulk",
      faults: ["pause-server"],
      seed: 21,
    },
  },
  "core/lease/lease-state.ts": {
    "adopted-mode-believed": {
      description: "An adopted lease has the mode of its JSON, which may be from before a downgrade.",
      find: "if (!this.isModeKnown) return true;",
      replace: 'if (this.#origin === "adopted") return false;',
      primitive: "rw",
      scene: "busy",
      faults: [],
      seed: 3,
    },
    "conversions-overlap": {
      description: "A conversion does not wait for the one before it, whose late reply then undoes it.",
      find: "this.#latestOperation.then(operation)",
      replace: "operation()",
      primitive: "rw",
      scene: "busy",
      faults: ["delay"],
      seed: 5,
    },
  },
  "core/lease/reentrant-lease.ts": {
    "nested-lease-keeps-its-mode": {
      description: "A nested write lease outlives the downgrade of the outermost one.",
      find: 'return this.#target.mode === "shared" ? "shared" : this.#lease.mode;',
      replace: "return this.#target.mode;",
      primitive: "rw",
      scene: "busy",
      faults: [],
    },
    "within-any-namespace": {
      description: "A lease of another namespace is accepted for within.",
      find: "if (lease.keeper.commands !== manager.commands)",
      replace: "if (false)",
      primitive: "mutex",
      scene: "busy",
      faults: [],
      seed: 3,
    },
  },
  "core/lease/renewal-sender.ts": {
    "renewal-waits-for-its-answer": {
      description:
        "A renewal without an answer is not sent again in time, so a short outage costs the lease.",
      find: "return Math.max(remainingLeaseMs * RESEND_DELAY_FRACTION, MIN_RESEND_DELAY_MS);",
      replace: "return 5000;",
      primitive: "mutex",
      scene: "bulk",
      faults: ["partition", "lose-request"],
      seed: 5,
    },
  },
  "core/queue/acquire-attempt.ts": {
    "one-clock-for-all-shards": {
      description: "A notification is dated by the clock of whichever shard has answered last.",
      find: "this.serverClock = createServerClock(clock);",
      replace: "this.serverClock = context.wakeUps.serverClock ??= createServerClock(clock);",
      primitive: "rw",
      scene: "shards",
      faults: [],
      seed: 4,
    },
  },
  "core/queue/poll-planner.ts": {
    "no-last-poll": {
      description: "A wait times out without asking once more.",
      find: "hasTimeForPoll ? lastPollInMs : remainingWaitMs",
      replace: "remainingWaitMs",
      primitive: "mutex",
      scene: "shards",
      faults: ["lose-wake-up", "stall-stream"],
      seed: 451,
    },
  },
  "core/queue/wake-up-stream.ts": {
    "stream-trusted-after-a-freeze": {
      description: "A thawed Lambda listens on a stream that was dropped while it was frozen.",
      find: "const FREEZE_THRESHOLD_MS = 2500;",
      replace: "const FREEZE_THRESHOLD_MS = Infinity;",
      primitive: "mutex",
      scene: "serverless",
      faults: ["freeze-idle"],
      seed: 7,
    },
  },
  "core/store/retry-options.ts": {
    "impatient-call-hangs": {
      description: "A call that does not wait for the lock waits for a silent server as long as any other.",
      find: "Math.max(patienceMs ?? Number.POSITIVE_INFINITY,",
      replace: "Math.max(Number.POSITIVE_INFINITY,",
      primitive: "mutex",
      scene: "bulk",
      faults: ["partition"],
      seed: 471,
    },
  },
  "core/store/batch-commands.ts": {
    "shared-requests-of-any-size": {
      description: "Calls share a request however large they are together.",
      find: " && batchBytes <= MAX_BATCH_BYTES",
      replace: "",
      primitive: "mutex",
      scene: "bulk",
      faults: [],
      seed: 5,
    },
  },
  "core/commands/cluster-slots.ts": {
    "scripts-for-any-number-of-leases": {
      description: "One script renews or cancels more leases than fit into the server's time limit.",
      find: "MAX_LOCKS_PER_WRITE = 50",
      replace: "MAX_LOCKS_PER_WRITE = 1000",
      primitive: "mutex",
      scene: "bulk",
      faults: ["partition"],
      seed: 471,
    },
  },
  "core/kinds/acquire-all-attempt.ts": {
    "token-of-one-shard": {
      description:
        "A lease of several names has the greatest of their tokens, which the other names do not know.",
      find: "minFence: fence",
      replace: "minFence: 0",
      primitive: "many",
      scene: "shards",
      faults: [],
    },
  },
  "core/lua/lib/ttl.lua": {
    "lock-delay-forgotten": {
      description: "The record expires a minute after a lease, however long its lock-delay is.",
      find: "holder.expires_at + holder.lock_delay_ms",
      replace: "holder.expires_at",
      primitive: "mutex",
      scene: "idle",
    },
    "holders-expire-before-the-record": {
      description:
        "The holders that did not fit into the record expire before it, and their permits are lost.",
      find: "    table.insert(keys, lock.keys.holders)\n",
      replace: "",
      primitive: "rw",
      scene: "idle",
    },
    "queue-expires-under-its-waiters": {
      description: "The queue keeps the TTL with which it was created.",
      find: "table.insert(keys, lock.keys.queue)",
      replace: "table.insert(keys, lock.keys.holders)",
      primitive: "mutex",
      scene: "idle",
    },
  },
  "core/lua/lib/acquire.lua": {
    "repetition-gets-the-rest": {
      description: "After a lost reply, the caller gets only the rest of its lease.",
      find: "  Holders.confirm(lock, holder, waiter)\n",
      replace: "",
      primitive: "semaphore",
      scene: "idle",
      faults: ["lose-reply"],
      seed: 5,
    },
  },
  "core/lua/lib/handover.lua": {
    "a-reservation-for-each-dead-waiter": {
      description: "Each waiter that died with the holder costs a claim window.",
      find: "    Liveness.consider(lock.record, holder)\n",
      replace: "",
      primitive: "mutex",
      scene: "crowd",
      faults: ["kill"],
      seed: 3,
    },
  },
  "core/store/server-error.ts": {
    "refusals-without-their-reason": {
      description: "A database at its limit cannot be told from a wrong request.",
      find: "return new HoldfastError(code, message, { reason });",
      replace: "return new HoldfastError(code, message);",
      primitive: "mutex",
      scene: "busy",
      faults: ["out-of-memory"],
      seed: 4,
    },
  },
  "core/errors.ts": {
    "errors-without-their-lock": {
      description: "An error of the store does not say which lock it is about.",
      find: "export function withLockNames(",
      replace: "export const withLockNames = (error: unknown) => error;\nfunction unused(",
      primitive: "mutex",
      scene: "busy",
      faults: ["out-of-memory"],
      seed: 4,
    },
  },
};
