import type { MutationsByFile } from "../load-mutant.ts";

/** Bugs in the scripts that grant, convert, and end leases. */
export const SCRIPT_MUTATIONS: MutationsByFile = {
  "core/lua/lib/save-record.lua": {
    "record-without-a-lifetime": {
      description: "The record of a name never expires.",
      find: "set_record(lock, 'PX', Form.digits(ttl_ms))",
      replace: "set_record(lock)",
    },
    "record-gone-with-the-lease": {
      description:
        "The record expires with the lease, although it also has the first waiter and the ended attempts.",
      find: "  set_record(lock, 'PX', Form.digits(ttl_ms))",
      replace:
        "  local now = require('locks.server-clock').now()\n  ttl_ms = math.max(lock.record.closed_until - now, 1)\n  for _, holder in ipairs(lock.record.holders) do ttl_ms = math.max(ttl_ms, holder.expires_at - now) end\n  set_record(lock, 'PX', Form.digits(ttl_ms))",
    },
  },
  "core/lua/lib/create-with-ttl.lua": {
    "holders-without-a-lifetime": {
      description: "The keys beside the record have no TTL.",
      find: "'RESTORE', key, Form.digits(ttl_ms), dump",
      replace: "'RESTORE', key, 0, dump",
      primitive: "semaphore",
    },
  },
  "core/lua/lib/holders.lua": {
    "fence-by-count-only": {
      description: "Fencing tokens are a counter, which restarts after a data loss.",
      find: "math.max(record.fence + 1, Clock.micros())",
      replace: "record.fence + 1",
      faults: ["lose-data", "failover"],
    },
    "fence-by-clock-only": {
      description: "Fencing tokens are the server's time, which can be set back.",
      find: "math.max(record.fence + 1, Clock.micros())",
      replace: "Clock.micros()",
      faults: ["step-server-clock"],
    },
    "expired-weight-taken-off-twice": {
      description: "An expired lease returns its permits twice.",
      find: "in ipairs(expired) do\n    Holders.break_lease(lock, holder)\n",
      replace:
        "in ipairs(expired) do\n    Holders.break_lease(lock, holder)\n    if record.kind ~= 'mutex' then table.remove(record.holders) end\n",
      primitive: "semaphore",
    },
    "expired-weight-kept": {
      description: "An expired lease does not return its permits.",
      find: "in ipairs(expired) do\n    Holders.break_lease(lock, holder)\n",
      replace:
        "in ipairs(expired) do\n    Holders.break_lease(lock, holder)\n    holder.attempt, holder.expires_at = 'lost-' .. holder.attempt, Clock.now() + 86400000\n    table.insert(record.holders, holder)\n",
      primitive: "semaphore",
    },
    "one-expiry-for-all-holders": {
      description: "If one of several holders expires, all of them do.",
      find: "if holder.expires_at <= Clock.now() then table.insert",
      replace: "if Holders.free_in(lock) == 0 then table.insert",
      primitive: "rw",
    },
    "holders-of-the-record-not-counted": {
      description: "The weight of the holders in the record is ignored.",
      find: "    used = used + holder.weight\n",
      replace: "    if record.kind == 'mutex' then used = 1 end\n",
      primitive: "semaphore",
    },
    "weight-not-compared": {
      description: "A semaphore with any free permit grants every request, whatever its weight.",
      find: "+ waiter.weight <= Holders.capacity_for(",
      replace: "< Holders.capacity_for(",
      primitive: "semaphore",
    },
    "extend-adds": {
      description: "An extension adds the TTL to the expiry instead of setting it.",
      find: "  holder.expires_at = Clock.now() + ttl_ms",
      replace: "  holder.expires_at = holder.expires_at + ttl_ms",
    },
    "extend-shortens": {
      description: "An extension to less than the remaining time shortens a lease that its holder relies on.",
      find: "  if holder.expires_at >= Clock.now() + ttl_ms then return end\n",
      replace: "",
    },
  },
  "core/lua/lib/recent-attempts.lua": {
    "ended-attempts-forgotten": {
      description: "Ended leases are not remembered, so a repeated acquire is granted again.",
      find: "if list == Recent.EMPTY then return attempt end",
      replace: "if list == Recent.EMPTY then return list end",
    },
  },
  "core/lua/lib/holder-overflow.lua": {
    "moved-holders-stay-in-the-record": {
      description: "Holders that were copied to the overflow also count in the record.",
      find: "  for _ = 1, count do\n    local holder = table.remove(record.holders, 1)",
      replace: "  for i = 1, count do\n    local holder = record.holders[i]",
      primitive: "rw",
      seed: 9,
    },
  },
  "core/lua/lib/lock-record.lua": {
    "holders-of-the-record-counted-twice": {
      description: "The weight of the holders in the record counts twice.",
      find: "  stored.used = record.overflow_weight\n",
      replace:
        "  stored.used = record.overflow_weight\n  for _, holder in ipairs(record.holders) do stored.used = stored.used + holder.weight end\n",
      primitive: "rw",
    },
  },
  "core/lua/lib/release.lua": {
    "release-of-any-holder": {
      description: "A release frees a mutex that another client holds by now.",
      find: "  local holder = Holders.find(lock, lease.attempt)\n  local is_held = holder ~= nil and holder.owner == lease.owner",
      replace:
        "  local holder = Holders.find(lock, lease.attempt) or lock.record.holders[1]\n  local is_held = holder ~= nil",
    },
  },
  "core/lua/lib/acquire.lua": {
    "fence-kept-for-a-free-mutex": {
      description: "The next holder of a free mutex gets the previous fencing token.",
      find: "Holders.next_fence(lock.record)",
      replace: "math.max(lock.record.fence, 1)",
    },
    "expiry-unnoticed": {
      description: "An acquire ignores that the holder's lease has expired.",
      find: "  Handover.expire(lock)\n",
      replace: "",
    },
    "late-acquire-granted": {
      description: "An acquire that arrives after its lease has ended counts as a new one.",
      find: "if Attempts.has_ended(lock, waiter.attempt) then",
      replace: "if false then",
    },
    "repeated-acquire-answers-whole-ttl": {
      description: "A repeated acquire is answered with the whole TTL, but the lease is not extended to it.",
      find: "  Holders.confirm(lock, holder, waiter)\n  return granted(holder)",
      replace: "  return { 'granted', holder.fence, waiter.ttl_ms, holder.owner, Clock.now() }",
    },
    "repeated-acquire-grants-anew": {
      description: "A repeated acquire gives its holder another fencing token.",
      find: "  Holders.confirm(lock, holder, waiter)\n",
      replace:
        "  Holders.confirm(lock, holder, waiter)\n  Holders.raise_fence(lock, holder, Holders.next_fence(lock.record))\n",
    },
    "small-ones-pass-the-queue": {
      description: "Requests that fit are granted before a first waiter that does not.",
      find: "if may_bypass_queue and Holders",
      replace: "if Holders",
      primitive: "rw",
    },
    "newcomers-pass-the-queue": {
      description: "A name with an expired lease is granted to a new request before the waiters.",
      find: "  if not request.steals then Handover.promote(lock) end\n",
      replace:
        "  if Holders.used_weight(lock.record) == 0 then request.barges = true end\n  if not request.barges then Handover.promote(lock) end\n",
      primitive: "mutex",
    },
  },
  "core/lua/lib/join-queue.lua": {
    "queue-too-long-not-noticed": {
      description: "A queue that is full takes one more.",
      find: "+ 1 >= max_waiters",
      replace: "+ 1 > max_waiters",
    },
  },
  "core/lua/lib/acquire-all.lua": {
    "all-names-by-the-first": {
      description: "Several names are granted together if only the first one is free.",
      find: "  if obstacle then return obstacle end\n",
      replace:
        "  if obstacle and i == 1 then return obstacle end\n    if obstacle then lock.record.holders = {} end\n",
      primitive: "many",
    },
  },
  "core/lua/extend.lua": {
    "extend-of-any-holder": {
      description: "An extension takes over a mutex that another client holds by now.",
      find: "Holders.find_own(lock, lease.attempt, lease.owner)",
      replace: "Holders.find(lock, lease.attempt) or lock.record.holders[1]",
      seed: 8,
    },
  },
  "core/lua/convert.lua": {
    "upgrade-beside-readers": {
      description: "A reader becomes the writer although there are other readers.",
      find: "Holders.used_weight(record) - holder.weight + weight <= record.capacity",
      replace: "true",
      primitive: "rw",
    },
    "upgrade-refused-always": {
      description: "A reader cannot become the writer even if it is the only one.",
      find: "- holder.weight + weight <=",
      replace: "+ weight <=",
      primitive: "rw",
    },
    "conversion-keeps-the-fence": {
      description: "A reader that becomes the writer keeps its fencing token.",
      find: "  Holders.raise_fence(lock, holder, Holders.next_fence(lock.record))\n",
      replace: "",
      primitive: "rw",
    },
    "conversion-of-another-time": {
      description: "A late or repeated conversion undoes a later one.",
      find: "  if holder.fence ~= fence then return { 'lost' } end\n",
      replace: "",
      primitive: "rw",
    },
    "downgrade-with-a-gap": {
      description: "A writer becomes a reader by releasing and queueing again, behind all waiters.",
      find: "  holder.weight = weight\n",
      replace:
        "  holder.weight = weight\n  if weight == 1 then\n    Holders.remove(lock, holder)\n    Handover.promote(lock)\n    if Holders.used_weight(lock.record) + weight > lock.record.capacity then return { 'lost' } end\n    table.insert(lock.record.holders, holder)\n  end\n",
      primitive: "rw",
    },
    "downgrade-lets-nobody-in": {
      description: "A writer that becomes a reader does not grant the lock to waiting readers.",
      find: "Handover.promote(lock)\n",
      replace: "",
      primitive: "rw",
    },
    "downgrade-keeps-the-weight": {
      description: "A writer that becomes a reader still counts as the writer.",
      find: "  holder.weight = weight\n",
      replace: "  holder.weight = math.max(holder.weight, weight)\n",
      primitive: "rw",
    },
  },
};
