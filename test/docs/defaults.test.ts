import { expect, it } from "vitest";
import { parseDefaults } from "../../packages/sdk/core/lease/options.ts";
import { TRIGGER_LIMIT_MS } from "../../packages/sdk/cron/platforms/cloudflare/lease.ts";
import { parseOnce } from "../../packages/sdk/once/options.ts";
import { paragraphsOf } from "./reference/comments.ts";
import { readDefaults, type Value } from "./reference/defaults.ts";
import { outline } from "./reference/outline.ts";

// The defaults that the reference names, against those that the code fills in.

const UNITS: Readonly<Record<string, number>> = { minute: 60_000, hour: 3_600_000, day: 86_400_000 };
const VALUE =
  /(?:\b(\d[\d,]*(?:\.\d+)?)|\b(an?)(?= minute| hour| day))(?: (minute|hour|day))?|\b(true|false)\b|[`"]([^`"]+)[`"]/g;
/** The text from a default that is a value. "Default: the key" is none. */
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

it("a documented default is the one in the code, and the code has no other", () => {
  const compared = options.filter(({ documented, coded }) => documented.length > 0 && coded.length > 0);
  // One for each way in which the code writes a default.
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
  // The code passes 0 for "by its recent runs".
  expect(wrong).toEqual([expect.objectContaining({ name: "CronRunOptions.missedAfterMs", coded: ["0"] })]);
});

it("an option to which the code gives a value says that it has a default", () => {
  const silent = options.filter(
    ({ name, comment, coded }) =>
      /Options\./.test(name) &&
      coded.some((value) => !["", "0"].includes(value)) &&
      !/default/i.test(comment),
  );
  expect(silent).toEqual([]);
});

const { usual, renewed } = parseDefaults();

it.each<[string, Value]>([
  ["OnceOptions.ttlMs", parseOnce("key", {}).ttlMs],
  ["CronHandlerOptions.lockAtMostForMs", TRIGGER_LIMIT_MS],
  ["CampaignOptions.ttlMs", renewed.ttlMs],
  ["CampaignOptions.maxHoldMs", renewed.maxHoldMs],
  ["LatchWaitOptions.waitMs", usual.waitMs],
])("%s has the default that the code computes", (name, value) => {
  expect(options.find((option) => option.name === name)?.documented[0]).toBe(String(value));
});
