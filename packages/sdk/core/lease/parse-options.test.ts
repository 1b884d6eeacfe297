import { describe, expect, it } from "vitest";
import { DAY_MS } from "../argument-limits.ts";
import type { AcquireOptions } from "./acquire-options.ts";
import { parseDefaults, parseOptions } from "./parse-options.ts";

const parse = (given?: object, defaults: object = {}, renew = false) =>
  parseOptions(given as AcquireOptions, parseDefaults(defaults), renew);

describe("parseOptions", () => {
  it("fills in the defaults", () => {
    expect(parse()).toMatchObject({
      ttlMs: 30_000,
      waitMs: 10_000,
      maxHoldMs: DAY_MS,
      signal: undefined,
      metadata: undefined,
      metadataJson: "",
      attemptId: undefined,
      within: undefined,
      lockDelayMs: 0,
      fair: true,
      maxWaiters: 0,
      maxRequests: Number.POSITIVE_INFINITY,
      claimMs: 2000,
      steal: false,
      onPlace: undefined,
    });
  });

  it("prefers call options over client defaults, and client defaults over built-in defaults", () => {
    const defaults = { ttlMs: 5000, waitMs: 100, renew: true, fair: false };
    expect(parse({}, defaults)).toMatchObject({ ttlMs: 5000, waitMs: 100, maxHoldMs: DAY_MS, fair: false });
    expect(parse({ ttlMs: 6000, renew: false }, defaults)).toMatchObject({
      ttlMs: 6000,
      waitMs: 100,
      maxHoldMs: 0,
    });
  });

  it("treats undefined as missing", () => {
    const nothing = Object.fromEntries(Object.keys(parse()).map((option) => [option, undefined]));
    const {
      metadataJson: _,
      maxHoldMs: __,
      isRenewalImplicit: ___,
      isTtlDefault: ____,
      ...options
    } = nothing;
    expect(parse({ ...options, renew: undefined })).toEqual(parse());
    const defaults = { ttlMs: 5000, waitMs: 100, renew: { maxHoldMs: 7000 }, fair: false, claimMs: 500 };
    expect(parse({ ...options, renew: undefined }, defaults)).toEqual(parse({}, defaults));
  });

  it("rounds a fractional waitMs down, treats a negative value as 0, and accepts Infinity", () => {
    const values = [1234.5, 0.4, -0.1, -20, Number.POSITIVE_INFINITY];
    expect(values.map((waitMs) => parse({ waitMs }).waitMs)).toEqual([
      1234,
      0,
      0,
      0,
      Number.POSITIVE_INFINITY,
    ]);
    for (const waitMs of [Number.NaN, 2 ** 31, "5"])
      expect(() => parse({ waitMs: waitMs as number })).toThrow(/waitMs .* or Infinity/);
  });

  it("defaults maxHoldMs to one day when renewing, and requires it to be at least ttlMs", () => {
    expect(parse({ renew: true }).maxHoldMs).toBe(DAY_MS);
    expect(parse({}, {}, true).maxHoldMs).toBe(DAY_MS);
    expect(parse({ renew: false }, {}, true).maxHoldMs).toBe(0);
    expect(parse({ ttlMs: 1000, renew: { maxHoldMs: 1000 } }).maxHoldMs).toBe(1000);
    expect(() => parse({ ttlMs: 1000, renew: { maxHoldMs: 999 } })).toThrow(/at least ttlMs/);
  });

  it("shortens a default ttlMs if maxHoldMs is lower", () => {
    const renew = { maxHoldMs: 2000 };
    const shortened = { ttlMs: 2000, maxHoldMs: 2000 };
    expect(parse({ renew })).toMatchObject(shortened);
    expect(parse({ renew }, { ttlMs: 60_000 })).toMatchObject(shortened);
    expect(parse({}, { renew })).toMatchObject(shortened);
    expect(parse(undefined, { renew })).toMatchObject(shortened);
    expect(parse({ renew: { maxHoldMs: 60_000 } }).ttlMs).toBe(30_000);
  });

  it("restores the default ttlMs if the call raises or removes the client's maxHoldMs", () => {
    for (const renew of [false, true, { maxHoldMs: 60_000 }])
      expect(parse({ renew }, { renew: { maxHoldMs: 2000 } }).ttlMs).toBe(30_000);
  });

  it("rejects a maxHoldMs below the minimum TTL, or a default maxHoldMs below the default ttlMs", () => {
    expect(() => parse({ renew: { maxHoldMs: 9 } })).toThrow(/^renew.maxHoldMs .* from 10 /);
    expect(() => parse({}, { ttlMs: 5000, renew: { maxHoldMs: 2000 } })).toThrow(/at least ttlMs/);
  });
});
