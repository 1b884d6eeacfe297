import { describe, expect, it, vi } from "vitest";
import {
  type ContractClients,
  contractClients,
  MAX_TIME_SCALE,
} from "../../packages/dev/testing/contract/client-fixtures.ts";
import {
  checkExpiredHolder,
  checkKeyExpiry,
  checkOnSendOrder,
  checkReservation,
  checkStaleHolder,
  checkWrongOwner,
} from "../../packages/dev/testing/contract/safety-checks.ts";
import { restStore, type Store } from "../../packages/sdk/core/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { withRewrittenScripts } from "../support/lua-script-rewriter.ts";
import { sleep } from "../support/virtual-time/sleep.ts";

type Defect = (store: Store) => Store["run"];

const acquiredKeys = new Set<string | undefined>();
const lateOnSend: Defect = (store) => (script, keys, args, options) =>
  store.run(script, keys, args, { ...options, onSend: undefined }).finally(() => {
    // Stands in for the contract's busy-wait, which takes no virtual time.
    if (script.name === "acquire" && acquiredKeys.has(keys[0])) vi.advanceTimersByTime(50);
    acquiredKeys.add(keys[0]);
    options?.onSend?.();
  });

const removesTtls =
  (keyPattern: string): Defect =>
  (store) =>
    withRewrittenScripts(
      store,
      (source) => `
    local reply = (function() ${source}
    end)()
    for _, key in ipairs(KEYS) do
      local value = string.find(key, '${keyPattern}') and redis.call('GET', key)
      if value then redis.call('SET', key, value) end
    end
    return reply`,
    ).run;

/** Replaces a script's owner token, and optionally its attempt ID, with those of the latest acquire. */
function actsAsHolder(scriptName: string, ignored: "owner" | "owner and attempt"): Defect {
  let holder: string[] = [];
  return (store) => (script, keys, args, options) => {
    if (script.name === "acquire") holder = args[2]?.split(" ", 2) ?? [];
    const isAffected = script.name === scriptName && (args[0] === holder[0]) === (ignored === "owner");
    // An extension's last argument is its token, which would also stop a stale holder.
    const otherArgs = scriptName === "extend" ? [...args.slice(2, -1), "0"] : args.slice(2);
    return store.run(script, keys, isAffected ? [...holder, ...otherArgs] : args, options);
  };
}

const stealsOnTry: Defect = (store) => (script, keys, args, options) =>
  store.run(
    script,
    keys,
    args.map((arg) => (arg === "try" ? "barge-steal" : arg)),
    options,
  );

const [EXTENDED, RELEASED] = ["extend() must fail", "release() must not end the lease"];

onEveryEngine("the store contract", (fixture) => {
  const slowFetch: typeof fetch = (...request) =>
    sleep(100)
      .then(() => fetch(...request))
      .finally(() => sleep(100));
  const connect = (): Store => restStore({ url: fixture.gateway.url, token: TOKEN, fetch: slowFetch });

  describe.each<[string, Defect, (clients: ContractClients) => Promise<void>, string]>([
    ["calls onSend after sending", lateOnSend, checkOnSendOrder, "before the request is sent"],
    ["never expires keys", removesTtls("."), checkKeyExpiry, "the key must expire"],
    ["never expires a lock's keys", removesTtls("}$"), checkKeyExpiry, "must have a TTL"],
    ["extends for any owner", actsAsHolder("extend", "owner"), checkWrongOwner, EXTENDED],
    ["releases for any owner", actsAsHolder("release", "owner"), checkWrongOwner, RELEASED],
    ["lets a stale holder extend", actsAsHolder("extend", "owner and attempt"), checkStaleHolder, EXTENDED],
    ["lets a stale holder release", actsAsHolder("release", "owner and attempt"), checkStaleHolder, RELEASED],
    [
      "lets an expired holder release",
      actsAsHolder("release", "owner and attempt"),
      checkExpiredHolder,
      RELEASED,
    ],
    ["lets tryAcquire take a reservation", stealsOnTry, checkReservation, "must stay reserved"],
  ])("on a slow network", (name, defect, check, message) => {
    const makeBrokenStore = () => ({ ...connect(), run: defect(connect()) });

    describe.each([1, MAX_TIME_SCALE])("with a time scale of %i", (timeScale) => {
      const correctClients = contractClients({ name: "correct", makeStore: connect }, timeScale);
      const brokenClients = contractClients({ name, makeStore: makeBrokenStore }, timeScale);

      it(`passes a correct store but fails one that ${name}`, async () => {
        await check(correctClients);
        await expect(check(brokenClients)).rejects.toThrow(message);
      });
    });
  });
});
