import { afterEach, describe, expect, it } from "vitest";
import { restStore } from "../../packages/sdk/core/index.ts";
import {
  type BeginAsk,
  type CronRunOptions,
  createCron,
  createCronOver,
  createOnce,
  createOnceOver,
  type FinishAsk,
  type OnceOptions,
  storeCommands,
} from "../../packages/sdk/cron/index.ts";
import {
  expectUsageRejection,
  expectUsageThrow,
  forbiddenFetch,
} from "../support/invalid-argument-assertions.ts";

// P12: misuse fails with a descriptive error before any request is sent.

const network = forbiddenFetch();
const store = restStore({ url: "http://127.0.0.1:1", token: "token", fetch: network.fetch });
const cron = createCron({ store });
const once = createOnce({ store });
const NIGHT = "2026-11-21T02:00:00Z";

afterEach(() => expect(network.requests).toEqual([]));

describe("cron.run", () => {
  const cases: [string, Record<string, unknown>, RegExp][] = [
    ["an empty job name", { job: "" }, /^job must be a string of 1 to 256/],
    ["a job name over 256 characters", { job: "x".repeat(257) }, /^job must be/],
    ["no occurrence", { occurrence: undefined }, /needs an occurrence, or a schedule/],
    ["an interval of 0", { occurrence: undefined, lockAtLeastForMs: 0 }, /fixed interval, set lockAtLeast/],
    [
      "an interval of two days",
      { occurrence: undefined, lockAtLeastForMs: 172_800_000 },
      /^lockAtLeastForMs/,
    ],
    ["an empty occurrence", { occurrence: "" }, /^occurrence must be a Date, an ISO time, or an ID/],
    ["an occurrence with a line break", { occurrence: "a\nb" }, /^occurrence must be/],
    ["a number as occurrence", { occurrence: 5 }, /^occurrence must be/],
    ["an invalid Date", { occurrence: new Date(Number.NaN) }, /^occurrence must be a valid Date/],
    [
      "an occurrence in the future",
      { occurrence: new Date(Date.now() + 86_400_000) },
      /in the future according to this machine/,
    ],
    ["a schedule with minute 61", { schedule: "61 * * * *" }, /its minute field, "61", is malformed or out/],
    ["a schedule with weekday 9", { schedule: "0 0 * * 9" }, /day of week field, "9"/],
    ["a schedule with a word as its hour", { schedule: "0 noon * * *" }, /hour field, "noon"/],
    ["a four-field schedule", { schedule: "0 0 * *" }, /it has 4 fields but needs 5 \(or 6, with seconds/],
    ["an unknown schedule alias", { schedule: "@sometimes" }, /"@sometimes" isn't a known alias/],
    ["a schedule for February 30", { schedule: "0 0 30 2 *" }, /never runs/],
    ["a schedule that isn't a string", { schedule: 5 }, /^schedule must be a cron expression/],
    ["a dialect without a schedule", { dialect: "aws" }, /^dialect needs a schedule/],
    ["an unknown dialect", { schedule: "0 2 * * *", dialect: "vixie" }, /^dialect must be "cron" or/],
    ["a zone without a schedule", { timeZone: "Europe/Berlin" }, /^timeZone needs a schedule/],
    [
      "a lockAtLeastForMs above lockAtMostForMs",
      { lockAtMostForMs: 1000, lockAtLeastForMs: 1001 },
      /^lockAtLeastForMs .* from 0 to 1000 .*at most lockAtMostForMs/,
    ],
    ["a lockAtMostForMs longer than a day", { lockAtMostForMs: 86_400_001 }, /^lockAtMostForMs must be/],
    [
      "a fractional lockAtMostForMs",
      { lockAtMostForMs: 1000.5 },
      /^lockAtMostForMs must be a whole number of milliseconds/,
    ],
    ["a ttlMs above lockAtMostForMs", { lockAtMostForMs: 1000, ttlMs: 1001 }, /^ttlMs/],
    ["attempts set to 0", { attempts: 0 }, /^attempts must be a whole number from 1/],
    ["a keepForMs that's too short", { keepForMs: 1 }, /^keepForMs must be/],
    ["an endless wait", { waitMs: Number.POSITIVE_INFINITY }, /^waitMs must be/],
    ["an unknown overlap value", { overlap: "sometimes" }, /^overlap must be "skip" or "queue" or "allow"/],
    ["an unknown whenRunning value", { whenRunning: "queue" }, /^whenRunning must be "skip" or "wait"/],
    ["an unknown option", { lockAtMost: 5 }, /unknown cron.run option "lockAtMost"/],
    ["a bad backoff", { backoff: { firstMs: -1 } }, /^backoff.firstMs/],
    ["a shrinking backoff", { backoff: { firstMs: 1, factor: 0.5 } }, /^backoff.factor/],
    ["onMissed without a schedule", { onMissed: () => {} }, /^onMissed needs a schedule/],
    ["a non-function onMissed", { schedule: "* * * * *", onMissed: 1 }, /^onMissed must be a function/],
    ["metadata that isn't JSON", { metadata: 1n }, /^metadata must be a JSON value/],
    ["long metadata", { metadata: "x".repeat(1023) }, /^metadata must be at most 1024/],
    ["a signal that isn't an AbortSignal", { signal: {} }, /^signal must be an AbortSignal/],
    ["a maxResultLength that's too large", { maxResultLength: 2_000_000 }, /^maxResultLength/],
    ["a non-boolean throwOnFailure", { throwOnFailure: "no" }, /^throwOnFailure must be true or false/],
  ];
  it.each(cases)("rejects invalid options before sending a request: %s", async (what, wrong, text) => {
    const options = { job: "nightly", occurrence: NIGHT, ...wrong } as unknown as CronRunOptions;
    await expectUsageRejection(() => cron.run(options, () => 1), text, what);
  });

  it("rejects a missing callback or a missing options object", async () => {
    await expectUsageRejection(
      () => cron.run({ job: "a", occurrence: NIGHT }, undefined as never),
      /needs a function/,
    );
    await expectUsageRejection(() => cron.run(undefined as never, () => 1), /must be an object/);
  });
});

describe("argument validation in the other cron functions", () => {
  it("history(), status(), look(), and missed() reject invalid arguments", async () => {
    await expectUsageRejection(() => cron.history("", {}), /^job must be/);
    await expectUsageRejection(() => cron.history("a", { limit: 201 }), /^limit must be/);
    await expectUsageRejection(() => cron.status({ cursor: "x y" }), /^cursor must be/);
    await expectUsageRejection(() => cron.look("a", ""), /^occurrence must be/);
    const missed = (options: object) =>
      cron.missed("a", { schedule: "* * * * *", since: new Date(0), ...options });
    await expectUsageRejection(() => missed({}), /"since" is too far back: more than 1000/);
    await expectUsageRejection(() => missed({ since: "yesterday" }), /^"since" must be a valid Date/);
    await expectUsageRejection(() => missed({ schedule: "nope" }), /^schedule is invalid/);
  });

  it("createCron, createOnce, and the related factories throw on invalid options", () => {
    for (const make of [createCron, createOnce]) {
      expectUsageThrow(() => make({ store: undefined } as never), /needs a store/);
      expectUsageThrow(
        () => make({ locks: {} } as never),
        /if you set "locks", set "store" to the store it uses/,
      );
      expectUsageThrow(
        () => make({ store, nmespace: "x" } as never),
        /unknown create(Cron|Once) option "nmespace"/,
      );
      expectUsageThrow(() => make({ store, namespace: "a b" }), /^namespace must be/);
      expectUsageThrow(() => make({ store, host: "" }), /^host must be/);
      expectUsageThrow(() => make({ store, onEvent: 1 as never }), /^onEvent must be a function/);
      expectUsageThrow(() => make({ store, clock: {} as never }), /^clock must have/);
    }
    for (const make of [createCronOver, createOnceOver]) {
      expectUsageThrow(() => make({ commands: storeCommands(store) } as never), /backend.locks must be/);
      expectUsageThrow(() => make({} as never, { store } as never), /unknown .* option "store"/);
    }
    expectUsageThrow(() => storeCommands({} as never), /needs a store/);
  });
});

describe("once", () => {
  const cases: [string, Record<string, unknown>, RegExp][] = [
    ["a keepForMs that's too short", { keepForMs: 999 }, /^keepForMs/],
    ["an unknown option", { ttl: 5 }, /unknown once option "ttl"/],
    ["a ttlMs above lockAtMostForMs", { lockAtMostForMs: 1000, ttlMs: 1001 }, /^ttlMs/],
    ["an empty fingerprint", { fingerprint: "" }, /^fingerprint must be/],
    ["a negative wait", { waitMs: -1 }, /^waitMs/],
  ];
  it.each(cases)("rejects invalid options before sending a request: %s", async (what, wrong, text) => {
    await expectUsageRejection(() => once("key", () => 1, wrong as OnceOptions), text, what);
  });

  it("rejects an empty or overlong key and a callback that isn't a function", async () => {
    await expectUsageRejection(() => once("", () => 1), /^key must be/);
    await expectUsageRejection(() => once("x".repeat(401), () => 1), /^key must be/);
    await expectUsageRejection(() => once("key", 1 as never), /needs a function/);
  });
});

it.each([
  ["null", null],
  ["an empty list", []],
  ["another command's reply", ["granted", 1]],
  ["invalid numbers", ["began", "soon", 1, ""]],
  ["too few fields", ["succeeded", 1]],
])("job commands reject with unavailable if the store returns %s", async (_, reply) => {
  const commands = storeCommands({ run: async () => reply });
  const task = { job: "a", occurrence: "b" };
  for (const call of [
    () => commands.begin({ task, ends: {} } as BeginAsk, {}),
    () => commands.finish({ task } as FinishAsk, {}),
    () => commands.look({ tasks: [task], results: true }, {}),
    () => commands.history({ job: "a", limit: 1 }, {}),
  ])
    await expect(call()).rejects.toMatchObject({ code: "unavailable" });
});
