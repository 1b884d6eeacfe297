import { expect, it } from "vitest";
import { createLocks } from "../../packages/sdk/core/index.ts";
import { parseDefaults } from "../../packages/sdk/core/lease/parse-options.ts";
import { TRIGGER_TIME_LIMIT_MS } from "../../packages/sdk/cron/platforms/cloudflare/lease-limits.ts";
import { LOCK_AT_MOST_FOR_MS } from "../../packages/sdk/cron/platforms/vercel/delivery-handler.ts";
import { vercelCron } from "../../packages/sdk/cron/platforms/vercel/route-handler.ts";
import { checkOptions } from "../../packages/sdk/http/idempotency-options.ts";
import { parseOnce } from "../../packages/sdk/once/options.ts";
import { memoryStore } from "../../packages/sdk/stores/memory/index.ts";
import { paragraphsOf } from "../../tools/reference/jsdoc-to-markdown.ts";
import { type DefaultValue, readDefaults } from "../../tools/reference/option-defaults.ts";
import { outline } from "../../tools/reference/page-outline.ts";

// Compares documented defaults with the defaults in the code.

const UNITS: Readonly<Record<string, number>> = { minute: 60_000, hour: 3_600_000, day: 86_400_000 };
const VALUE =
  /(?:\b(\d[\d,]*(?:\.\d+)?)|\b(an?)(?= minute| hour| day))(?: (minute|hour|day))?|\b(true|false)\b|[`"]([^`"]+)[`"]/g;
/** Captures text starting at a literal default value. "Default: the key" doesn't match. */
const DEFAULT =
  /\bdefault(?: is|:)? ((?:[\d`"]|true|false|an? (?:minute|hour|day)\b).*)|(\S+) \(the default\)/is;

function valuesIn(text: string): string[] {
  return [...text.matchAll(VALUE)].map(
    ([, digits = "1", , unit = "", flag, word]) =>
      flag ?? word ?? String(Number(digits.replaceAll(",", "")) * (UNITS[unit] ?? 1)),
  );
}

const defaults = readDefaults();
const options = outline().flatMap(({ name: type, members }) =>
  members.map(({ name, nodes }) => {
    const comment = paragraphsOf(nodes).join(" ");
    return {
      name: `${type}.${name}`,
      comment,
      documented: valuesIn(DEFAULT.exec(comment)?.slice(1).join("") ?? ""),
      coded: nodes.flatMap((node) => [...(defaults.get(node) ?? [])].map(String)),
    };
  }),
);

it("each option's documented default matches its default in the code", () => {
  const compared = options.filter(({ documented, coded }) => documented.length > 0 && coded.length > 0);
  // One option for each way the code declares a default.
  expect(compared.map(({ name }) => name)).toEqual(
    expect.arrayContaining([
      ...["UseLockOptions.ttlMs", "CronRunOptions.throwOnFailure", "RequestOptions.release"],
      ...["LockServiceOptions.keyCacheMs", "RequestOptions.ttlMs", "CronHandlerOptions.overlap"],
      ...["RetryPolicy.retries", "GuardOptions.keepMs"],
    ]),
  );
  const wrong = compared.filter(
    ({ documented, coded }) =>
      !coded.includes(documented[0] as string) || coded.some((value) => !documented.includes(value)),
  );
  // The code passes 0 to mean "based on recent runs".
  expect(wrong).toEqual([expect.objectContaining({ name: "CronRunOptions.missedAfterMs", coded: ["0"] })]);
});

it("every option with a default in the code mentions a default in its JSDoc", () => {
  const silent = options.filter(
    ({ name, comment, coded }) =>
      /Options\./.test(name) &&
      coded.some((value) => !["", "0"].includes(value)) &&
      !/default/i.test(comment),
  );
  expect(silent).toEqual([]);
});

const { base: usual, renewed } = parseDefaults();
const oncePlan = parseOnce("key", {});
const documentedFor = (name: string) => options.find((option) => option.name === name)?.documented ?? [];

it.each<[string, DefaultValue]>([
  ["OnceOptions.ttlMs", oncePlan.ttlMs],
  [
    "IdempotentOptions.fingerprintHeaders",
    checkOptions("idempotent", { scope: () => "ann" }).fingerprintHeaders.join(),
  ],
  [
    "IdempotentOptions.ttlMs",
    parseOnce("key", checkOptions("idempotent", { scope: () => "ann" }).times).ttlMs,
  ],
  ["CampaignOptions.ttlMs", renewed.ttlMs],
  ["LatchWaitOptions.waitMs", usual.waitMs],
])("the documented default of %s matches the value that the code computes", (name, value) => {
  expect(documentedFor(name)[0]).toBe(String(value));
});

it.each([
  [
    "CronHandlerOptions.lockAtMostForMs",
    "Cloudflare",
    [TRIGGER_TIME_LIMIT_MS, TRIGGER_TIME_LIMIT_MS / 60_000],
  ],
  ["CronHandlerOptions.lockAtMostForMs", "Vercel", [LOCK_AT_MOST_FOR_MS, LOCK_AT_MOST_FOR_MS / 60_000]],
  ["OnceOptions.maxResultLength", "`once`", [oncePlan.maxResultLength]],
])("the JSDoc of %s gives the correct default for %s", (name, call, values) => {
  const clauses = options.find((option) => option.name === name)?.comment.split(/[,;.] | and /) ?? [];
  const figures = clauses.flatMap((clause) => (clause.includes(call) && clause.match(/\d[\d,]*/g)) || []);
  expect(figures).toEqual(values.map((value) => value.toLocaleString("en")));
});

it("a semaphore request uses the documented default weight", async () => {
  const locks = createLocks({ store: memoryStore() });
  const { holders } = await locks.semaphore("pool", { permits: 9 }).request(() => locks.inspect("pool"));
  expect(holders.map(({ weight }) => String(weight))).toEqual(documentedFor("Weight.weight"));
});

it("vercelCron uses the documented default ttlMs", async () => {
  const ttlsMs: number[] = [];
  const route = vercelCron("report", () => {}, {
    store: memoryStore(),
    env: { CRON_SECRET: "secret" },
    onEvent: (event) => event.type === "acquired" && ttlsMs.push(event.ttlMs),
  });
  await route(
    new Request("https://app.example/report", {
      headers: { authorization: "Bearer secret", "x-vercel-cron-schedule": "0 3 * * *" },
    }),
  );
  expect(ttlsMs.map(String)).toEqual([documentedFor("CronHandlerOptions.ttlMs")[0]]);
});
