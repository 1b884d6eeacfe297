import { inspect } from "node:util";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { manualClock } from "../../packages/dev/testing/index.ts";
import {
  createGuard,
  createLocks,
  HoldfastError,
  restStore,
  systemClock,
} from "../../packages/sdk/core/index.ts";
import { createMutexes } from "../../packages/sdk/core/mutex/index.ts";
import { parseRetryPolicy } from "../../packages/sdk/core/store/index.ts";
import { anything, namespaces, SECRET } from "./fast-check-generators.ts";
import * as limits from "./option-limits.ts";
import { isMaxHoldValid } from "./valid-options-per-method.ts";

/** Returns whether a constructor accepts its options. Throws on any error other than invalid-argument. */
function accepts(make: () => unknown): boolean {
  try {
    make();
    return true;
  } catch (error) {
    expect(error).toBeInstanceOf(HoldfastError);
    expect((error as HoldfastError).code).toBe("invalid-argument");
    expect(inspect(error, { depth: 9 })).not.toContain(SECRET);
    return false;
  }
}

const isFunction = (value: unknown) => typeof value === "function";
const functions: limits.Limit = {
  values: fc.oneof(
    fc.constant(() => SECRET),
    anything,
  ),
  isValid: isFunction,
};
const store: limits.Limit = {
  values: fc.oneof(
    fc.constantFrom<unknown[]>({ run: async () => null }, { run: SECRET }, () => {}),
    anything,
  ),
  isValid: (value) => isFunction((value as { run?: unknown } | null)?.run),
};
const clock: limits.Limit = {
  values: fc.oneof(
    fc.constantFrom<unknown[]>(systemClock, manualClock(), { ...systemClock, wall: 5 }, {}),
    anything,
  ),
  isValid: (value) =>
    isFunction((value as typeof systemClock | null)?.now) && isFunction((value as typeof systemClock).wall),
};
const namespace: limits.Limit = {
  values: fc.oneof(
    namespaces,
    fc.string({ maxLength: 70 }),
    fc.constantFrom("", `${SECRET}{}`, "a\n"),
    anything,
  ),
  isValid: (value) => typeof value === "string" && /^[A-Za-z0-9_.:-]{1,64}$/.test(value),
};
const defaults: limits.Limit = {
  values: limits.arbitraryOptions(limits.defaults),
  isValid: (value) => limits.satisfiesLimits(limits.defaults, value) && isMaxHoldValid(value as never, {}),
};
/** A missing URL or token is reported by the first call. */
const isMissing = (value: unknown) => value === null || (typeof value === "string" && value.trim() === "");
const url: limits.Limit = {
  values: fc.oneof(
    fc.webUrl(),
    fc.webUrl({
      withQueryParameters: true,
      withFragments: true,
      validSchemes: ["http", "https", "redis", "ftp"],
    }),
    fc.constantFrom(
      `https://${SECRET}@host`,
      `https://user:${SECRET}@host`,
      `https://host/?_token=${SECRET}`,
      "host",
    ),
    fc.string(),
    anything,
  ),
  isValid(value) {
    if (typeof value !== "string" || isMissing(value)) return isMissing(value);
    try {
      const { protocol, username, password, search, hash } = new URL(value);
      return /^https?:$/.test(protocol) && !username && !password && !search && !hash;
    } catch {
      return false;
    }
  },
};
const token: limits.Limit = {
  values: fc.oneof(
    fc.base64String({ minLength: 1 }),
    fc.string(),
    fc.constantFrom(`${SECRET}\n`, `Bearer ${SECRET}`),
    anything,
  ),
  // Surrounding whitespace is trimmed. Surrounding quotes are rejected.
  isValid: (value) =>
    isMissing(value) ||
    (typeof value === "string" && /^(?!["'`]|[A-Z_]+_[A-Z]+=)[\x21-\x7e]+$/.test(value.trim())),
};
const retry: limits.Limit = {
  values: limits.arbitraryOptions(limits.retry),
  isValid: (value) => limits.satisfiesLimits(limits.retry, value),
};

interface Maker {
  readonly optionLimits: limits.Limits;
  /** Valid values for the options that specify the database. */
  readonly needs: Readonly<Record<string, unknown>>;
  readonly make: (options: never) => unknown;
}
const ofKeys = { store, namespace, plainKeysNamespace: namespace, clock };
const ofLocks = { ...ofKeys, defaults, onEvent: functions, waitUntil: functions };
const working = { store: { run: async () => null } };
const makers: Record<string, Maker> = {
  createLocks: { optionLimits: ofLocks, needs: working, make: createLocks },
  createMutexes: { optionLimits: ofLocks, needs: working, make: createMutexes },
  createGuard: { optionLimits: { ...ofKeys, ...limits.guard }, needs: working, make: createGuard },
  parseRetryPolicy: { optionLimits: limits.retry, needs: {}, make: parseRetryPolicy },
  restStore: {
    optionLimits: { url, token, fetch: functions, timeoutMs: limits.timeoutMs, retry, clock },
    needs: { url: "https://example.com", token: "token" },
    make: restStore,
  },
};

describe("P12 constructor option validation", () => {
  it.each(Object.entries(makers))(
    "%s accepts the documented options and throws invalid-argument for any others",
    async (_, { optionLimits: takes, needs, make }) => {
      const seen = { true: 0, false: 0 };
      await fc.assert(
        fc.property(limits.arbitraryOptions(takes), (given) => {
          const filled = limits.isRecord(given) ? { ...given } : given;
          // Usually fill in the database options, so the other options get tested too.
          if (limits.isRecord(filled) && Object.keys(filled).length % 8 > 0)
            for (const [key, value] of Object.entries(needs))
              if (filled[key] === undefined) filled[key] = value;
          const namesNoStore = limits.isRecord(filled) && "store" in filled && filled.store === undefined;
          const good = given === undefined || (limits.satisfiesLimits(takes, filled) && !namesNoStore);
          expect(accepts(() => make(filled as never))).toBe(good);
          seen[`${good}`]++;
        }),
        { numRuns: 500 },
      );
      expect(Math.min(seen.true, seen.false)).toBeGreaterThan(20);
    },
  );
});
