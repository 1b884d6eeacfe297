import { expect, test } from "vitest";
import {
  escapeInvisible,
  formatAge,
  formatCount,
  formatDuration,
  formatPercent,
  formatTime,
  formatTimeLeft,
  pluralize,
} from "./formatters.ts";

test.each([
  [-5, "0 ms"],
  [0, "0 ms"],
  [849.6, "850 ms"],
  [4250, "4.2 s"],
  [9999, "9.9 s"],
  [38_900, "38 s"],
  [240_000, "4 min"],
  [243_000, "4 min 3 s"],
  [7_500_000, "2 h 5 min"],
  [169_200_000, "47 h"],
  [273_600_000, "3 d 4 h"],
])("formatDuration() formats %d ms as %s", (ms, text) => expect(formatDuration(ms)).toBe(text));

test("formatAge() rounds down to whole seconds, and formatTimeLeft() rounds the remaining time up", () => {
  expect([
    formatAge(400),
    formatAge(4900),
    formatTimeLeft(4100),
    formatTimeLeft(1),
    formatTimeLeft(0),
    formatTimeLeft(-5),
  ]).toEqual(["0 s", "4 s", "5 s", "1 s", "expiring", "expiring"]);
});

test("formatCount(), formatPercent(), and pluralize() format numbers for display", () => {
  expect([
    formatCount(1234567),
    formatPercent(0),
    formatPercent(0.034),
    formatPercent(0.5),
    pluralize(1, "lock"),
    pluralize(2000, "lock"),
  ]).toEqual(["1,234,567", "0%", "3.4%", "50%", "1 lock", "2,000 locks"]);
});

test("formatTime() includes the date unless it is today", () => {
  const noon = new Date().setHours(12, 0, 5, 0);
  expect(formatTime(noon)).toBe("12:00:05");
  expect(formatTime(noon - 5000)).toBe("12:00");
  expect(formatTime(noon - 86_400_000)).toMatch(/^\d{1,2} [A-Z][a-z]+, 12:00:05$/);
});

test.each([
  ["invoice:42", "invoice:42"],
  ["\u202egnp.exe", "‹U+202E›gnp.exe"],
  ["a\u0000b\nc\u007f", "a‹U+0000›b‹U+000A›c‹U+007F›"],
  ["user:\u200b\u00ad42", "user:‹U+200B›‹U+00AD›42"],
  ["  a b ", "‹U+0020›‹U+0020›a b‹U+0020›"],
  ["a\u00a0b\u3164", "a‹U+00A0›b‹U+3164›"],
  ["שלום", "שלום"],
  ["\u{1f468}\u200d\u{1f469}", "\u{1f468}\u200d\u{1f469}"],
  ["a\u200db", "a‹U+200D›b"],
  ["\u{e0041}", "‹U+E0041›"],
])("escapeInvisible() escapes only invisible or misleading characters in %j", (text, shown) =>
  expect(escapeInvisible(text)).toBe(shown),
);
