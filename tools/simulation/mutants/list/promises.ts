import type { Mistakes } from "../mutant.ts";

/** Mistakes after which a lease still tells the truth about itself, but its caller does not get what it asked for. */
export const PROMISES: Mistakes = {
  "lease/keeper.ts": {
    "close-releases-what-was-handed-over": {
      what: "close() releases a lease on which its adopter relies.",
      find: ".filter(({ isHandedOver }) => !isHandedOver)",
      replace: "",
      primitive: "semaphore",
      scene: "busy",
      faults: [],
      seed: 4,
    },
    "one-back-off-for-all-shards": {
      what: "A shard that does not answer delays the renewals on the others.",
      find: "(name) => commands.slotOf(name)",
      replace: "() => 0",
      primitive: "semaphore",
      scene: "bulk",
      faults: ["pause-server"],
    },
  },
  "lease/lease-state.ts": {
    "adopted-mode-believed": {
      what: "An adopted lease has the mode of its JSON, which may be from before a downgrade.",
      find: 'origin === "granted" || terms.kind !== "readwrite"',
      replace: "true",
      primitive: "rw",
      scene: "busy",
      faults: [],
      seed: 3,
    },
    "conversions-overlap": {
      what: "A conversion does not wait for the one before it, whose late reply then undoes it.",
      find: "this.#latestOperation.then(operation)",
      replace: "operation()",
      primitive: "rw",
      scene: "busy",
      faults: ["delay"],
      seed: 5,
    },
  },
  "lease/nested.ts": {
    "nested-lease-keeps-its-mode": {
      what: "A nested write lease outlives the downgrade of the outermost one.",
      find: 'return mode === "shared" ? mode : lease.mode;',
      replace: "return mode;",
      primitive: "rw",
      scene: "busy",
      faults: [],
    },
    "within-any-namespace": {
      what: "A lease of another namespace is accepted for within.",
      find: "if (lease.keeper.commands !== keeper.commands)",
      replace: "if (false)",
      primitive: "mutex",
      scene: "busy",
      faults: [],
      seed: 3,
    },
  },
  "lease/renewer.ts": {
    "renewal-waits-for-its-answer": {
      what: "A renewal without an answer is not sent again in time, so a short outage costs the lease.",
      find: "return Math.max(leftMs * RESEND_SHARE, MIN_RESEND_MS);",
      replace: "return 5000;",
      primitive: "mutex",
      scene: "bulk",
      faults: ["partition", "lose-request"],
      seed: 5,
    },
  },
  "queue/attempt.ts": {
    "one-clock-for-all-shards": {
      what: "A notification is dated by the clock of whichever shard has answered last.",
      find: "this.serverClock = createServerClock(clock);",
      replace: "this.serverClock = context.wakeUps.serverClock ??= createServerClock(clock);",
      primitive: "rw",
      scene: "shards",
      faults: [],
      seed: 6,
    },
  },
  "queue/poll-plan.ts": {
    "no-last-poll": {
      what: "A wait times out without asking once more.",
      find: "hasTimeForPoll ? lastPollInMs : leftMs",
      replace: "leftMs",
      primitive: "mutex",
      scene: "shards",
      faults: ["lose-wake-up", "stall-stream"],
    },
  },
  "queue/wake-ups.ts": {
    "stream-trusted-after-a-freeze": {
      what: "A thawed Lambda listens on a stream that was dropped while it was frozen.",
      find: "const FROZEN_MS = 2500;",
      replace: "const FROZEN_MS = Infinity;",
      primitive: "mutex",
      scene: "serverless",
      faults: ["freeze-idle"],
      seed: 3,
    },
  },
  "store/time-limit.ts": {
    "stale-clock-believed": {
      what: "After a Worker has computed, each time limit is over at once, and a healthy server did not answer.",
      find: "isWorkerClock(clock) &&",
      replace: "false &&",
      primitive: "mutex",
      scene: "serverless",
      faults: ["compute"],
    },
  },
  "store/retry.ts": {
    "impatient-call-hangs": {
      what: "A call that does not wait for the lock waits for a silent server as long as any other.",
      find: "if (options.patienceMs === 0) {",
      replace: "if (false) {",
      primitive: "mutex",
      scene: "bulk",
      faults: ["partition"],
    },
  },
  "store/share-requests.ts": {
    "shared-requests-of-any-size": {
      what: "Calls share a request however large they are together.",
      find: " && bytes <= MAX_SHARED_BYTES",
      replace: "",
      primitive: "mutex",
      scene: "bulk",
      faults: [],
      seed: 5,
    },
  },
  "commands/slots.ts": {
    "scripts-for-any-number-of-leases": {
      what: "One script renews or cancels more leases than fit into the server's time limit.",
      find: "MAX_CHANGED_NAMES = 50",
      replace: "MAX_CHANGED_NAMES = 1000",
      primitive: "mutex",
      scene: "bulk",
      faults: ["restart"],
    },
  },
  "kinds/acquire-all.ts": {
    "token-of-one-shard": {
      what: "A lease of several names has the greatest of their tokens, which the other names do not know.",
      find: "minFence: fence",
      replace: "minFence: 0",
      primitive: "many",
      scene: "shards",
      faults: [],
    },
  },
  "commands/scripts/lib/lifetimes.lua": {
    "lock-delay-forgotten": {
      what: "The record expires a minute after a lease, however long its lock-delay is.",
      find: "holder.expires_at + holder.lock_delay_ms",
      replace: "holder.expires_at",
      primitive: "mutex",
      scene: "idle",
    },
    "holders-expire-before-the-record": {
      what: "The holders that did not fit into the record expire before it, and their permits are lost.",
      find: "    table.insert(keys, lock.keys.holders)\n",
      replace: "",
      primitive: "rw",
      scene: "idle",
    },
    "queue-expires-under-its-waiters": {
      what: "The queue keeps the TTL with which it was created.",
      find: "table.insert(keys, lock.keys.queue)",
      replace: "table.insert(keys, lock.keys.holders)",
      primitive: "mutex",
      scene: "idle",
    },
  },
  "commands/scripts/lib/acquire.lua": {
    "repetition-gets-the-rest": {
      what: "After a lost reply, the caller gets what is left of its lease.",
      find: "  Holders.extend(lock, holder, waiter.ttl_ms)\n",
      replace: "",
      primitive: "semaphore",
      scene: "idle",
      faults: ["lose-reply"],
    },
  },
  "commands/scripts/lib/handover.lua": {
    "a-reservation-for-each-dead-waiter": {
      what: "Each waiter that died with the holder costs a claim window.",
      find: "    RollCall.consider(lock.record, holder)\n",
      replace: "",
      primitive: "mutex",
      scene: "crowd",
      faults: ["kill"],
    },
  },
  "commands/scripts/lib/watchers.lua": {
    "no-deputy": {
      what: "A waiter far behind dead ones is not told when the lease of their holder ends.",
      find: "function Watchers.notify(lock)\n",
      replace:
        "function Watchers.notify(lock)\n  Notifications.tell_deputy_to_ask = function() return true end\n",
      primitive: "election",
      scene: "crowd",
      faults: ["kill"],
    },
  },
  "errors.ts": {
    "errors-without-their-lock": {
      what: "An error of the store does not say which lock it is about.",
      find: "export function withLock(",
      replace: "export const withLock = (error: unknown) => error;\nfunction unused(",
      primitive: "mutex",
      scene: "busy",
      faults: ["out-of-memory"],
    },
  },
};
