import { describe, expect, it } from "vitest";
import type { ScheduleDialect } from "../../../packages/sdk/cron/schedule/parse-expression.ts";
import { parseSchedule, timesBetween } from "../../../packages/sdk/cron/schedule/parse-schedule.ts";

// Examples from each service's documentation, with their scheduled times from Tuesday, December 1, 2026.

type Row = readonly [expression: string, due: string, timeZone?: string];

const SERVICES: Readonly<Record<string, readonly [ScheduleDialect, readonly Row[]]>> = {
  // developers.cloudflare.com/workers/configuration/cron-triggers
  "Cloudflare Cron Triggers": [
    "cloudflare",
    [
      ["*/30 * * * *", "12-01T00:00 12-01T00:30 12-01T01:00"],
      ["0 17 * * sun", "12-06T17:00 12-13T17:00 12-20T17:00"],
      ["10 7 * * mon-fri", "12-01T07:10 12-02T07:10 12-03T07:10 12-04T07:10 12-07T07:10"],
      ["10 7 * * 2-6", "12-01T07:10 12-02T07:10 12-03T07:10 12-04T07:10 12-07T07:10"],
      ["0 18 * * 6L", "12-25T18:00 01-29T18:00 02-26T18:00"],
      ["0 18 * * friL", "12-25T18:00 01-29T18:00 02-26T18:00"],
      ["59 23 LW * *", "12-31T23:59 01-29T23:59 02-26T23:59"],
      ["0 0 L-1 * *", "12-30T00:00 01-30T00:00 02-27T00:00 03-30T00:00 04-29T00:00"],
      ["0 0 L-1W * *", "12-30T00:00 01-29T00:00 02-26T00:00 03-30T00:00"],
      ["0 0 L-30 * *", "12-01T00:00 01-01T00:00 03-01T00:00 05-01T00:00"],
    ],
  ],
  // docs.deno.com/deploy/cron (uses Cloudflare's parser)
  "Deno.cron": [
    "deno",
    [
      ["0 */3 * * *", "12-01T00:00 12-01T03:00 12-01T06:00"],
      ["0 0 * * WED", "12-02T00:00 12-09T00:00"],
      ["0 0 * * 4", "12-02T00:00 12-09T00:00"],
      ["0 0 * * FRI-MON", "12-04T00:00 12-05T00:00 12-06T00:00 12-07T00:00 12-11T00:00"],
    ],
  ],
  // docs.aws.amazon.com/eventbridge/latest/userguide/eb-cron-expressions.html, and scheduler/latest/UserGuide/schedule-types.html
  "AWS EventBridge": [
    "aws",
    [
      ["0 10 * * ? *", "12-01T10:00 12-02T10:00"],
      ["cron(0 18 ? * MON-FRI *)", "12-01T18:00 12-02T18:00 12-03T18:00 12-04T18:00 12-07T18:00"],
      ["0 18 ? * 2-6 *", "12-01T18:00 12-02T18:00 12-03T18:00 12-04T18:00 12-07T18:00"],
      ["0/15 * * * ? *", "12-01T00:00 12-01T00:15 12-01T00:30 12-01T00:45 12-01T01:00"],
      [
        "1/10 0 * * ? *",
        "12-01T00:01 12-01T00:11 12-01T00:21 12-01T00:31 12-01T00:41 12-01T00:51 12-02T00:01",
      ],
      ["0 9 ? * 2#1 *", "12-07T09:00 01-04T09:00 02-01T09:00"],
      ["0 9 3W * ? *", "12-03T09:00 01-04T09:00 02-03T09:00"],
      ["0 9 L * ? *", "12-31T09:00 01-31T09:00 02-28T09:00"],
      ["15 10 ? * 6L 2027-2028", "01-29T10:15 02-26T10:15"],
      ["0 0 1 1 ? 2027", "01-01T00:00"],
    ],
  ],
  // quartz-scheduler.org/documentation/quartz-2.3.0/tutorials/crontrigger.html
  Quartz: [
    "quartz",
    [
      ["0 15 10 ? * *", "12-01T10:15 12-02T10:15"],
      ["0 15 10 * * ? 2027", "01-01T10:15 01-02T10:15"],
      ["0 0/5 14,18 * * ?", "12-01T14:00 12-01T14:05"],
      ["0 10,44 14 ? 3 WED", "03-03T14:10 03-03T14:44 03-10T14:10"],
      ["0 15 10 ? * 2-6", "12-01T10:15 12-02T10:15 12-03T10:15 12-04T10:15 12-07T10:15"],
      ["0 15 10 ? * 6L", "12-25T10:15 01-29T10:15"],
      ["0 15 10 ? * 6#3", "12-18T10:15 01-15T10:15"],
      ["0 15 10 L-2 * ?", "12-29T09:15 01-29T09:15 02-26T09:15 03-29T08:15", "Europe/Berlin"],
      ["0 11 11 11 11 ?", "11-11T11:11"],
      ["30 15 10 ? * 6 2027", "01-01T10:15 01-08T10:15"],
    ],
  ],
  "Kubernetes, Spring and node-cron": [
    "cron",
    [
      ["5/15 * * * *", "12-01T00:05 12-01T00:20 12-01T00:35 12-01T00:50 12-01T01:05"],
      ["0 8/6 * * *", "12-01T08:00 12-01T14:00 12-01T20:00 12-02T08:00"],
      ["0 0 1 feb/6 *", "02-01T00:00 08-01T00:00"],
      ["0 0 * * 1/2", "12-02T00:00 12-04T00:00 12-07T00:00"],
      ["*/90 * * * *", "12-01T00:00 12-01T01:00"],
      ["0 0 0 L-3 * *", "12-28T00:00 01-28T00:00 02-25T00:00"],
      ["0 0 L-1,15 * *", "12-15T00:00 12-30T00:00 01-15T00:00 01-30T00:00 02-15T00:00 02-27T00:00"],
      ["0 0 L-30,L-1 * *", "12-01T00:00 12-30T00:00 01-01T00:00 01-30T00:00 02-27T00:00"],
      ["0 0 L-30 2,3 MON", "02-01T00:00 02-08T00:00 02-15T00:00 02-22T00:00 03-01T00:00"],
      ["0 0 0 L-29W,L-30 2,5 FRI#2", "02-12T00:00 05-01T00:00 05-03T00:00 05-14T00:00"],
      ["0 0 L-30 4,5 SUN", "04-04T00:00 04-11T00:00 04-18T00:00 04-25T00:00 05-01T00:00 05-02T00:00"],
      ["0 0 L-30 * +MON", "03-01T00:00"],
      ["0 0 * * 2#1,6L", "12-01T00:00 12-26T00:00 01-05T00:00"],
      ["0 22-1 * * *", "12-01T00:00 12-01T01:00 12-01T22:00 12-01T23:00 12-02T00:00"],
      ["0 0 * * SUN-SUN", "12-06T00:00 12-13T00:00"],
      ["0 0 * * 6-1", "12-05T00:00 12-06T00:00 12-07T00:00 12-12T00:00"],
      ["0 0 * * 7-2", "12-01T00:00 12-06T00:00 12-07T00:00 12-08T00:00 12-13T00:00"],
      ["0 0 * * 7-2/2", "12-01T00:00 12-06T00:00 12-08T00:00 12-13T00:00"],
      ["0 0 * * fri-mon", "12-04T00:00 12-05T00:00 12-06T00:00 12-07T00:00 12-11T00:00"],
      ["0 0 1 nov-jan *", "12-01T00:00 01-01T00:00 11-01T00:00"],
      ["0 0 */2 * 1", "12-01T00:00 12-03T00:00 12-05T00:00 12-07T00:00 12-09T00:00"],
      ["0 0 */2 * +MON", "12-07T00:00 12-21T00:00 01-11T00:00"],
      ["0 0 */2 * +6-1", "12-05T00:00 12-07T00:00 12-13T00:00 12-19T00:00"],
      ["0 0 * January Sunday", "01-03T00:00 01-10T00:00"],
    ],
  ],
  // crontab(5), vercel.com/docs/schedules, upstash.com/docs/qstash/features/schedules, GitHub Actions: 0 and 7 are Sunday
  "cron(8), Vercel, QStash, GitHub Actions": [
    "cron",
    [
      ["5 0 * * *", "12-01T00:05 12-02T00:05"],
      ["0 22 * * 1-5", "12-01T22:00 12-02T22:00 12-03T22:00 12-04T22:00 12-07T22:00"],
      ["23 0-23/2 * * *", "12-01T00:23 12-01T02:23"],
      ["5 4 * * sun", "12-06T04:05 12-13T04:05"],
      ["5 4 * * 7", "12-06T04:05 12-13T04:05"],
      ["30 4 1,15 * 5", "12-01T04:30 12-04T04:30 12-11T04:30 12-15T04:30 12-18T04:30"],
      ["@weekly", "12-06T00:00 12-13T00:00"],
      ["CRON_TZ=America/New_York 0 4 * * *", "12-01T09:00 12-02T09:00"],
      ["0 9 * * *", "12-01T14:00 12-02T14:00", "America/New_York"],
    ],
  ],
};

const FIRST = Date.UTC(2026, 11, 1);

function due(expression: string, options: Parameters<typeof parseSchedule>[1], count: number): string {
  const times = timesBetween(parseSchedule(expression, options), FIRST - 1, FIRST + 400 * 86_400_000, count);
  return times
    .map((at) => new Date(at).toISOString().slice("2026-".length, "2026-12-01T00:00".length))
    .join(" ");
}

describe.each(Object.entries(SERVICES))("parseSchedule with expressions for %s", (_, [dialect, rows]) => {
  it.each(rows)(
    "%s produces the documented run times",
    (expression = "", expected = "", timeZone = undefined) => {
      const count = expected.split(" ").length;
      expect(due(expression, { dialect, timeZone }, count)).toBe(expected);
      const schedule = parseSchedule(expression, { dialect, timeZone });
      const times = timesBetween(schedule, FIRST - 1, Number.POSITIVE_INFINITY, count);
      expect(times.slice(1).map((at) => schedule.atOrBefore(at - 1))).toEqual(times.slice(0, -1));
      // The stored expression means the same without a dialect.
      const { text, timeZone: zone } = parseSchedule(expression, { dialect, timeZone });
      expect(due(text, { timeZone: zone }, count)).toBe(expected);
    },
  );
});

describe("parseSchedule dialect detection and validation", () => {
  it("detects EventBridge-only syntax without the dialect option", () => {
    expect(due("0 12 * * ? *", {}, 2)).toBe("12-01T12:00 12-02T12:00");
    expect(due("0 12 ? * 2 *", {}, 2)).toBe("12-07T12:00 12-14T12:00");
    expect(due("cron(0 12 * * ? *)", {}, 2)).toBe("12-01T12:00 12-02T12:00");
  });

  it("detects Quartz-only syntax without the dialect option", () => {
    expect(due("0 0 12 ? * 2 2026", {}, 2)).toBe("12-07T12:00 12-14T12:00");
  });

  it.each([
    [
      "0 12 ? * 2-6",
      /2-6 means TUE-SAT in cron, but MON-FRI for Cloudflare, Deno, AWS and Quartz\. Use day names/,
    ],
    ["0 0 12 ? * 6L", /6L means SATL in cron, but FRIL for Cloudflare/],
    ["rate(5 minutes)", /rate\(5 minutes\) has no fixed times: omit "schedule"/],
    ["@every 90s", /@every 90s has no fixed times: omit "schedule"/],
    ["0 0 L-31 * *", /day of month field, "L-31", is malformed/],
    ["75/15 * * * *", /minute field, "75\/15", is malformed/],
    ["0 12 * * * 2027", /its day of week field, "2027", is malformed or out of range/],
  ])("rejects %s with an error that explains the problem", (expression, text) => {
    expect(() => parseSchedule(expression)).toThrow(text);
  });

  it.each(["cloudflare", "deno"] as const)(
    "rejects non-UTC time zones and weekday 0 in the %s dialect",
    (dialect) => {
      expect(() => parseSchedule("0 2 * * *", { dialect, timeZone: "Europe/Berlin" })).toThrow(/must be UTC/);
      expect(() => parseSchedule("0 2 * * 0", { dialect })).toThrow(/day of week field, "0"/);
    },
  );

  it("rejects numeric weekdays as ambiguous on Cloudflare Workers unless identifiedBy or timeZone is set", () => {
    const { navigator } = globalThis;
    Object.defineProperty(globalThis, "navigator", {
      configurable: true,
      value: { userAgent: "Cloudflare-Workers" },
    });
    try {
      expect(() => parseSchedule("0 9 * * 2-6")).toThrow(/TUE-SAT in cron, but MON-FRI for Cloudflare/);
      expect(due("0 9 * * 2-6", { identifiedBy: "time" }, 5)).toBe(
        "12-01T09:00 12-02T09:00 12-03T09:00 12-04T09:00 12-07T09:00",
      );
      // An ID or a time zone implies a sender other than Cloudflare, which has no time zones.
      expect(due("0 9 * * 6", { identifiedBy: "id" }, 1)).toBe("12-05T09:00");
      expect(due("0 9 * * 6", { timeZone: "UTC" }, 1)).toBe("12-05T09:00");
      expect(due("0 9 * * MON", {}, 1)).toBe("12-07T09:00");
    } finally {
      Object.defineProperty(globalThis, "navigator", { configurable: true, value: navigator });
    }
  });
});

it.each([
  "\uFEFF0 2 * * MON-FRI\r\n",
  "“0 2 * * MON–FRI”",
  "'0\u00A02 *  * mon-fri'",
  "\t0 2 * * ＭＯＮ-ＦＲＩ",
])(
  "parseSchedule accepts an expression with stray quotes, whitespace, or Unicode look-alikes: %j",
  (expression) => {
    expect(due(expression, {}, 5)).toBe("12-01T02:00 12-02T02:00 12-03T02:00 12-04T02:00 12-07T02:00");
  },
);
