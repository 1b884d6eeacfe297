import { describe, expect, it } from "vitest";
import { parseOccurrence } from "../../../packages/sdk/cron/schedule/occurrence.ts";
import { parseSchedule } from "../../../packages/sdk/cron/schedule/parse-schedule.ts";

const occurrence = (given: string) => parseOccurrence(given, Number.POSITIVE_INFINITY);

describe("parsing an occurrence string", () => {
  it.each([
    "2026-11-21T03:00:00+01:00",
    "2026-11-21T03:00:00+0100", // date +%Y-%m-%dT%H:%M:%S%z
    "2026-11-21T03:00:00+01",
    "2026-11-21 03:00:00+0100",
    "2026-11-21 03:00:00 +0100", // date '+%F %T %z'
    "2026-11-21 02:00:00 UTC", // date -u '+%F %T %Z'
    "2026-11-21T02:00:00,000000000+00:00", // date -u --iso-8601=ns
    "2026-11-21t02:00:00z",
    "20261121T020000Z",
    "2026-11-21T02Z",
    "2026-11-20T24:00:00-02:00",
    "Sat, 21 Nov 2026 03:00:00 +0100", // date -R
    "Sat, 21 Nov 2026 02:00:00 GMT", // toUTCString()
    "Sat Nov 21 2026 02:00:00 GMT+0000 (Coordinated Universal Time)", // String(date)
    "Sat Nov 21 02:00:00 UTC 2026", // date -u
    "2026-11-21 02:00:00 +0000 UTC", // Go
    "2026-11-21T03:00:00+01:00[Europe/Berlin]", // Temporal, java.time
    '"2026-11-21T02:00:00Z"\r\n',
    "\uFEFF2026-11-21T02:00:00Z",
    "2026-11-21T00:00:00\u221202:00",
  ])("normalizes %j to the same ISO 8601 UTC time", (given) => {
    expect(occurrence(given).id).toBe("2026-11-21T02:00:00.000Z");
  });

  it.each([
    ["2026-11-31", /isn't a valid date/],
    ["2026-02-29T02:00:00Z", /isn't a valid date/],
    ["2026-11-21T25:00:00Z", /isn't a valid date and time/],
    ["2026-11-21T02:00:00+99:00", /isn't a valid date and time/],
    ["2026-11-21T02:00:00", /has no time zone: add Z for UTC/],
    ["21.11.2026 02:00", /ambiguous: write it like 2026-11-21T02:00:00Z/],
    ["11/21/2026 2:00 AM", /ambiguous/],
    ["Sat Nov 21 03:00:00 CET 2026", /unknown time format: write it like 2026-11-21T02:00:00Z/], // date
    ["Sat Nov 21 03:00:00 AM CET 2026", /unknown time format/], // the same in newer systems
    ["Sat 21 Nov 2026 03:00:00 AM CET", /unknown time format/],
    ["2026-11-21T03:00:00 CET", /unknown time format/],
    ["2026-11-21T2:00:00Z", /unknown time format/],
    ["2026-11-21T02:00:00Z;", /unknown time format/],
    ["2026-W47-6T02:00:00Z", /unknown time format/],
    ["2026-11-21T03:00:00[Europe/Berlin]", /has no time zone: add Z for UTC, or an offset/],
  ])("rejects %s with an error that explains the problem", (given, text) => {
    expect(() => occurrence(given)).toThrow(text);
  });

  it.each([
    ...["2026-11-21", "20261121", "20261399", "1795226400", "1.12.23", "msg_2026-11-21T02:00:00"],
    ...["2026-11-21T02:00:00Z/eu-west-1", "2026-11-21T02:00:00Z-2", "run 7 at 02:00", "build 21 2026"],
  ])("treats %s as an opaque ID instead of a time", (given) => {
    expect(occurrence(given)).toEqual({ id: given, scheduledAt: undefined });
  });
});

describe("the timeZone option", () => {
  it.each([
    ["BST", "Europe/London"],
    ["AST", "America/Halifax or Asia/Riyadh"],
    ["est", "America/New_York"],
    ["IST", "Asia/Kolkata"],
    ["CEST", "Europe/Berlin"],
    ["NST", "Europe/Berlin"],
  ])("rejects the abbreviation %s and suggests an IANA time zone name", (timeZone, meant) => {
    const text = new RegExp(`^timeZone ${timeZone} is an abbreviation.*${meant}`, "i");
    expect(() => parseSchedule("0 2 * * *", { timeZone })).toThrow(text);
  });

  it.each(["", "UTC+1", "Mars/Olympus", "W. Europe Standard Time"])(
    "rejects %j and gives examples of valid names",
    (timeZone) => {
      expect(() => parseSchedule("0 2 * * *", { timeZone })).toThrow(
        /such as Europe\/Berlin, or Etc\/GMT-1 for UTC\+1/,
      );
    },
  );

  it.each(["UTC", "GMT", "CET", "Japan", "EST5EDT", "Etc/GMT-1", " europe/berlin\r\n", '"Europe/Berlin"'])(
    "accepts %j",
    (timeZone) => {
      expect(parseSchedule("0 2 * * *", { timeZone }).after(0)).toBeGreaterThan(0);
    },
  );
});
