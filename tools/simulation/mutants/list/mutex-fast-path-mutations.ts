import type { MutationsByFile } from "../load-mutant.ts";

/** Bugs in the fast path for mutexes without waiters. */
export const FAST_PATH_MUTATIONS: MutationsByFile = {
  "core/lua/lib/uncontended-mutex-path.lua": {
    "fast-acquire-of-a-held-mutex": {
      description: "A mutex without waiters is granted although it is held.",
      find: "if not mutex or mutex.is_held then",
      replace: "if not mutex then",
    },
    "fast-late-acquire-granted": {
      description: "A free mutex is granted to an attempt whose lease has ended.",
      find: "  if Recent.has(mutex.released, attempt) or Recent.has(mutex.broken, attempt) then return nil end\n",
      replace: "",
    },
    "fast-cancelled-acquire-granted": {
      description: "A free mutex is granted to an attempt that was cancelled.",
      find: "  if tonumber(mutex.cancelled_until) > now then return nil end\n",
      replace: "",
    },
    "fast-fence-kept": {
      description: "The next holder of a mutex without waiters gets the previous fencing token.",
      find: "Holders.next_fence({ fence = tonumber(mutex.fence) })",
      replace: "math.max(tonumber(mutex.fence), 1)",
    },
    "fast-lease-of-any-holder": {
      description: "A mutex without waiters is extended or released for a client that no longer holds it.",
      find: "  if mutex.attempt ~= lease.attempt or mutex.owner ~= lease.owner then return nil end\n",
      replace: "",
    },
    "fast-extend-shortens": {
      description: "An extension shortens the lease of a mutex without waiters.",
      find: "math.max(tonumber(mutex.expires_at), Clock.now() + ttl_ms)",
      replace: "Clock.now() + ttl_ms",
    },
    "fast-record-without-a-lifetime": {
      description: "The release of a mutex without waiters leaves a record that never expires.",
      find: "mutex.attempt)\n  save(mutex, 'KEEPTTL')",
      replace: "mutex.attempt)\n  save(mutex)",
    },
  },
};
