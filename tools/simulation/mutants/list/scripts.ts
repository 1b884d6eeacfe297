import type { Mistakes } from "../mutant.ts";

/** Mistakes in the scripts that grant, convert and end leases. */
export const SCRIPTS: Mistakes = {
  "commands/scripts/record.lua": {
    "record-without-a-lifetime": {
      what: "The record of a name never expires.",
      find: "    redis.call('SET', r.key, text, 'PX', digits(math.max(latest, r.kept, r.gone) - now))",
      replace: "    redis.call('SET', r.key, text)",
    },
    "holders-without-a-lifetime": {
      what: "The keys beside the record have no TTL.",
      find: "redis.pcall('RESTORE', key, digits(ms), blank)",
      replace: "redis.pcall('RESTORE', key, 0, blank)",
      primitive: "semaphore",
    },
    "record-gone-with-the-lease": {
      what: "The record expires with the lease, although it also has the first waiter and the ended attempts.",
      find: "digits(math.max(latest, r.kept, r.gone) - now)",
      replace: "digits(math.max(r.expiry, closed, now + 1) - now)",
    },
  },
  "commands/scripts/holders.lua": {
    "fence-by-count-only": {
      what: "Fencing tokens are a counter, which restarts after a data loss.",
      find: "r.fence = math.max(r.fence + 1, micros)",
      replace: "r.fence = r.fence + 1",
      faults: ["lose-data", "failover"],
    },
    "fence-by-clock-only": {
      what: "Fencing tokens are the server's time, which can be set back.",
      find: "r.fence = math.max(r.fence + 1, micros)",
      replace: "r.fence = micros",
      faults: ["step-server-clock"],
    },
    "expired-weight-taken-off-twice": {
      what: "An expired lease returns its permits twice.",
      find: "r.used = r.used - h.weight",
      replace: "r.used = math.max(r.used - h.weight * (how == 'broken' and 2 or 1), 0)",
      primitive: "semaphore",
    },
    "expired-weight-kept": {
      what: "An expired lease does not return its permits.",
      find: "    drop_holder(r, attempt, h, 'broken')",
      replace: "    local used = r.used\n    drop_holder(r, attempt, h, 'broken')\n    r.used = used",
      primitive: "semaphore",
    },
    "ended-attempts-forgotten": {
      what: "Ended leases are not remembered, so a repeated acquire is granted again.",
      find: "  r[how] = remember(r[how], attempt)\n",
      replace: "",
    },
  },
  "commands/scripts/shared.lua": {
    "one-expiry-for-all-holders": {
      what: "If one of several holders expires, all of them do.",
      find: "    if h.expiry <= now then due[h.attempt] = h end",
      replace: "    if shared.next_expiry(r, now) <= now then due[h.attempt] = h end",
      primitive: "rw",
    },
    "moved-holders-stay-in-the-record": {
      what: "Holders that were copied to the hash also count in the record.",
      find: "    table.remove(r.inline, place_of(r, h.attempt))\n",
      replace: "",
      primitive: "rw",
      seed: 5,
    },
    "holders-of-the-record-not-counted": {
      what: "The weight of the holders in the record is ignored.",
      find: "      r.used = r.used + h.weight\n",
      replace: "",
      primitive: "semaphore",
    },
    "holders-of-the-record-counted-twice": {
      what: "The weight of the holders in the record counts twice.",
      find: "return r.hashed + added, closed,",
      replace: "return r.used, closed,",
      primitive: "rw",
    },
  },
  "commands/scripts/mutex.lua": {
    "release-of-any-holder": {
      what: "A release frees a mutex that another client holds by now.",
      find: "local holder = ' ' .. owner .. ' ' .. attempt .. ' '",
      replace: "local holder = string.match(stored, ' %S+ %S+ ', 58)",
    },
    "fence-kept-for-a-free-mutex": {
      what: "The next holder of a free mutex gets the previous fencing token.",
      find: "'mutex 1 1 ' .. token",
      replace: "'mutex 1 1 ' .. fence",
    },
  },
  "commands/scripts/acquire.lua": {
    "expiry-unnoticed": {
      what: "An acquire ignores that the holder's lease has expired.",
      find: "local changed = expire(r, now)",
      replace: "local changed = false",
    },
    "weight-not-compared": {
      what: "A semaphore with any free permit grants every request, whatever its weight.",
      find: "r.used + a.weight <= capacity_for(",
      replace: "r.used < capacity_for(",
      primitive: "semaphore",
    },
    "late-acquire-granted": {
      what: "An acquire that arrives after its lease has ended counts as a new one.",
      find: "if over(r, a.attempt, now) then return done({ 'ended' }) end",
      replace: "",
    },
    "repeated-acquire-answers-whole-ttl": {
      what: "A repeated acquire is answered with the whole TTL, but the lease is not extended to it.",
      find: "  if mine.expiry < now + a.ttl then\n",
      replace:
        "  if true then return done({ 'granted', mine.fence, a.ttl, mine.owner, now })\n  elseif false then\n",
    },
    "repeated-acquire-grants-anew": {
      what: "A repeated acquire gives its holder another fencing token.",
      find: "  changed = changed or r.served\n",
      replace:
        "  r.fence = math.max(r.fence + 1, micros) mine.fence = r.fence put_holder(r, a.attempt, mine) changed = true\n",
    },
    "small-ones-pass-the-queue": {
      what: "Requests that fit are granted before a first waiter that does not.",
      find: "if free and (not first or first == text or barges or passes(r, text, now)) then",
      replace: "if free then",
      primitive: "rw",
    },
    "newcomers-pass-the-queue": {
      what: "A name with an expired lease is granted to a new request before the waiters.",
      find: "if r.head ~= '-' and not steals then changed = promote(r, now, micros) or changed end",
      replace: `if r.head ~= '-' and not steals then
  if r.used == 0 and r.closed <= now and not over(r, a.attempt, now) then
    leave(r, text)
    grant(r, a, a.ttl, now, micros)
    commit(r, now)
    return answer({ 'granted', r.fence, a.ttl, a.owner, now })
  end
  changed = promote(r, now, micros) or changed
end`,
      primitive: "mutex",
    },
    "queue-too-long-not-noticed": {
      what: "A queue that is full takes one more.",
      find: "waiters >= most",
      replace: "waiters > most",
    },
  },
  "commands/scripts/acquire-all.lua": {
    "all-names-by-the-first": {
      what: "Several names are granted together if only the first one is free.",
      find: "  if r.attempt ~= a.attempt and (r.attempt",
      replace: "  if i == 1 and r.attempt ~= a.attempt and (r.attempt",
      primitive: "many",
    },
  },
  "commands/scripts/extend.lua": {
    "extend-of-any-holder": {
      what: "An extension takes over a mutex that another client holds by now.",
      find: "  local h = r and holder(r, attempt)\n",
      replace: "  local h = r and holder(r, r.attempt)\n  owner = h and h.owner\n",
    },
    "extend-adds": {
      what: "An extension adds the TTL to the expiry instead of setting it.",
      find: "local expiry = math.max(h.expiry, now + ttl)",
      replace: "local expiry = h.expiry + ttl",
    },
    "extend-shortens": {
      what: "An extension to less than the remaining time shortens a lease that its holder relies on.",
      find: `    local expiry = math.max(h.expiry, now + ttl)
    remaining[i] = expiry - now
    if expiry > h.expiry then`,
      replace: `    local expiry = now + ttl
    remaining[i] = expiry - now
    if expiry ~= h.expiry then`,
    },
  },
  "commands/scripts/convert.lua": {
    "upgrade-beside-readers": {
      what: "A reader becomes the writer although there are other readers.",
      find: "r.used - h.weight + weight > r.capacity",
      replace: "false",
      primitive: "rw",
    },
    "upgrade-refused-always": {
      what: "A reader cannot become the writer even if it is the only one.",
      find: "r.used - h.weight + weight > r.capacity",
      replace: "r.used + weight > r.capacity",
      primitive: "rw",
    },
    "conversion-keeps-the-fence": {
      what: "A reader that becomes the writer keeps its fencing token.",
      find: "h.fence, h.mode, h.weight = r.fence, mode, weight",
      replace: "h.mode, h.weight = mode, weight",
      primitive: "rw",
    },
    "conversion-of-another-time": {
      what: "A late or repeated conversion undoes a later one.",
      find: "elseif h and h.owner == owner and h.fence == fence then",
      replace: "elseif h and h.owner == owner then",
      primitive: "rw",
      seed: 50,
    },
    "downgrade-with-a-gap": {
      what: "A writer becomes a reader by releasing and queueing again, behind all waiters.",
      find: "    put_holder(r, attempt, h)\n",
      replace: `    if weight == 1 then
      drop_holder(r, attempt, h, 'released')
      promote(r, now, micros)
      if r.used + weight > r.capacity then
        commit(r, now)
        return { 'lost' }
      end
      r.used = r.used + weight
    end
    put_holder(r, attempt, h)
`,
      primitive: "rw",
    },
    "downgrade-lets-nobody-in": {
      what: "A writer that becomes a reader does not grant the lock to waiting readers.",
      find: `  promote(r, now, micros)
  commit(r, now)`,
      replace: "  commit(r, now)",
      primitive: "rw",
    },
    "downgrade-keeps-the-weight": {
      what: "A writer that becomes a reader still counts as the writer.",
      find: "  r.used = r.used - h.weight + weight\n",
      replace: "  if weight > h.weight then r.used = r.used - h.weight + weight end\n",
      primitive: "rw",
    },
  },
};
