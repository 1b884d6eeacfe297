import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { manualClock } from "../../packages/dev/testing/index.ts";
import { createLocks } from "../../packages/sdk/core/index.ts";
import { leaseJson } from "./client-call-fixtures.ts";
import { anything, names, SECRET } from "./fast-check-generators.ts";
import { integer, type Limit } from "./option-limits.ts";
import { callResult, type UnauthorizedClient, unauthorizedClient } from "./valid-options-per-method.ts";

const bad = (value: unknown) => value as never;
const PLAIN = /^[A-Za-z0-9_.:-]{8,128}$/;

describe("P12 argument validation", () => {
  interface Argument extends Limit {
    readonly call: (client: UnauthorizedClient, value: unknown) => Promise<unknown>;
  }
  const isName = (value: unknown) => typeof value === "string" && value.length > 0 && value.length <= 512;
  const given = (limit: Limit): Limit => ({
    values: fc.oneof(
      { weight: 20, arbitrary: limit.values },
      { weight: 1, arbitrary: fc.constant(undefined) },
    ),
    isValid: (value) => value === undefined || limit.isValid(value),
  });
  const never = (values: fc.Arbitrary<unknown>): Limit => ({ values, isValid: () => false });
  const listOfNames: Limit = {
    values: fc.oneof(
      fc.array(names, { maxLength: 4 }),
      fc.integer({ min: 98, max: 102 }).map((length) => Array.from({ length }, (_, i) => `name-${i}`)),
      fc.array(fc.oneof(names, anything), { maxLength: 3 }),
      anything,
    ),
    // Spread, since `every` skips holes.
    isValid: (value) =>
      Array.isArray(value) && value.length > 0 && value.length <= 100 && [...value].every(isName),
  };
  const args: Record<string, Argument> = {
    "extend(ttlMs)": {
      ...given(integer(10, 86_400_000)),
      call: async ({ locks }, value) => locks.adopt(leaseJson).extend(bad(value)),
    },
    "countDown(n)": {
      ...given(integer(1, 100_000)),
      call: ({ locks }, value) => locks.latch("name", { count: 2, keepMs: 3_600_000 }).countDown(bad(value)),
    },
    "resize(permits)": {
      ...integer(1, 1_000_000),
      call: ({ locks }, value) => locks.semaphore("name", { permits: 2 }).resize(bad(value)),
    },
    "request(name, fn)": {
      ...never(anything.filter((value) => typeof value !== "function")),
      call: ({ locks }, value) => locks.request("name", bad(value)),
    },
    "write.request(options, fn)": {
      ...never(anything.filter((value) => typeof value !== "function")),
      call: ({ locks }, value) => locks.readWrite("name").write.request({}, bad(value)),
    },
    "downgrade(lease)": {
      ...never(fc.oneof(fc.constant(leaseJson), anything)),
      call: ({ locks }, value) => locks.readWrite("name").downgrade(bad(value)),
    },
    "upgrade(lease)": {
      ...never(fc.oneof(fc.constant(leaseJson), anything)),
      call: ({ locks }, value) => locks.readWrite("name").upgrade(bad(value)),
    },
    "guard.set(key, value)": {
      values: fc.oneof(fc.string(), anything),
      isValid: (value) => typeof value === "string",
      call: ({ guard }, value) => guard.set("key", bad(value), { fence: 1 }),
    },
  };

  it.each(Object.entries(args))(
    "%s accepts the documented values and rejects others with invalid-argument before sending a request",
    async (_, { values, isValid: good, call }) => {
      const client = unauthorizedClient();
      await fc.assert(
        fc.property(values, async (value) => {
          const fate = await callResult(client, () => call(client, value));
          expect(fate).toBe(good(value) ? "sent" : "refused");
        }),
        { numRuns: 250 },
      );
    },
  );

  it("acquireAll(names) accepts the documented values and rejects others with invalid-argument before sending a request", async () => {
    const client = unauthorizedClient();
    await fc.assert(
      fc.property(listOfNames.values, async (value) => {
        const isValid = listOfNames.isValid(value);
        const lockNames = isValid ? (value as string[]) : [];
        const fate = await callResult(client, () => client.locks.acquireAll(bad(value)), lockNames);
        expect(fate).toBe(isValid ? "sent" : "refused");
      }),
      { numRuns: 251, examples: [[[SECRET, "a"]]] },
    );
  });

  const isWhole = (value: unknown) => integer(0, Number.MAX_SAFE_INTEGER).isValid(value);
  const fields: Record<string, (value: unknown) => boolean> = {
    version: (value) => value === 1,
    name: isName,
    mode: (value) => value === "exclusive" || value === "shared",
    owner: (value) => typeof value === "string" && PLAIN.test(value),
    attemptId: (value) => typeof value === "string" && PLAIN.test(value),
    fence: isWhole,
    acquiredAt: isWhole,
    expiresAt: isWhole,
    ttlMs: (value) => integer(10, 86_400_000).isValid(value),
    names: (value) =>
      value === undefined || (listOfNames.isValid(value) && (value as unknown[]).length === 1),
    fences: (value) =>
      value === undefined || (Array.isArray(value) && value.length === 1 && [...value].every(isWhole)),
  };

  it("adopt() accepts a serialized lease only if every field is valid", async () => {
    const client = unauthorizedClient();
    const value = fc.oneof(
      integer(0, 86_400_000).values,
      names,
      listOfNames.values,
      fc.array(fc.nat(), { maxLength: 2 }),
      fc.constant(Array(1)),
    );
    const field = fc.constantFrom(...Object.keys(fields));
    await fc.assert(
      fc.property(field, value, async (field, value) => {
        const json = { ...leaseJson, [field]: value };
        const call = async () => {
          const lease = client.locks.adopt(json);
          expect(lease.remainingMs()).toBe(0);
          expect(Number.isSafeInteger(lease.fence)).toBe(true);
          expect(Number.isFinite(lease.expiresAt)).toBe(true);
          expect(client.locks.adopt(JSON.parse(JSON.stringify(lease.handOver()))).names).toEqual(lease.names);
          await lease.release();
        };
        expect(await callResult(client, call)).toBe(fields[field]?.(value) ? "sent" : "refused");
      }),
      { numRuns: 1000 },
    );
  });

  it("adopt() throws invalid-argument for any value that isn't a serialized lease", async () => {
    const clock = manualClock();
    const locks = createLocks({ store: { run: () => expect.fail("sent") }, clock });
    await fc.assert(
      fc.property(anything, (value) => {
        expect(() => locks.adopt(value)).toThrow(expect.objectContaining({ code: "invalid-argument" }));
        expect(clock.pendingTimers).toBe(0);
      }),
      { numRuns: 500 },
    );
  });
});
