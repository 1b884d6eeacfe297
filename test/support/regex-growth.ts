import * as fc from "fast-check";

const SHORT_LENGTH = 4000;
const LENGTH_FACTOR = 8;
/** Linear time grows 8 times, and quadratic time 64 times. */
const MAX_TIME_FACTOR = 28;
/** Comparing every text would take minutes. At the short length, a quadratic pattern is far slower than this. */
const SUSPICIOUS_MS = 0.4;
const COMMON_CHARACTERS = [..." \na0.:"];

/** A text that has a long run of `repeated` in its middle. */
export type LongRun = readonly [before: string, repeated: string, after: string];

/** Searches for an input that makes the pattern take superlinear time. Finding none isn't a proof. */
export async function findSuperlinearRun(pattern: RegExp): Promise<LongRun | undefined> {
  const search = (text: string) => text.replace(pattern, "");
  return (await longRunsFor(pattern)).find(
    (run) => measureMs(search, run, SHORT_LENGTH) > SUSPICIOUS_MS && isSuperlinear(search, run),
  );
}

/** Compares the time that `read` takes at two lengths of the run. */
export function isSuperlinear(read: (text: string) => unknown, run: LongRun): boolean {
  // Another process can interrupt any measurement, so use the fastest, and believe only a repeated result.
  const fastestMs = (length: number) => Math.min(...[1, 2].map(() => measureMs(read, run, length)));
  return [1, 2].every(
    () => fastestMs(SHORT_LENGTH * LENGTH_FACTOR) > fastestMs(SHORT_LENGTH) * MAX_TIME_FACTOR,
  );
}

function measureMs(
  read: (text: string) => unknown,
  [before, repeated, after]: LongRun,
  length: number,
): number {
  const text = before + repeated.repeat(length / repeated.length) + after;
  const start = process.cpuUsage();
  read(text);
  const { user, system } = process.cpuUsage(start);
  return (user + system) / 1000;
}

/** Follows a matching text up to some point, repeats a part of it, and then breaks off. */
async function longRunsFor(pattern: RegExp): Promise<LongRun[]> {
  const runs = new Map<string, LongRun>();
  const add = (before: string, repeated: string) => {
    // The NUL stops most character classes, and the line break stops a dot.
    for (const after of repeated ? ["\0", "\n\0\n\0"] : [])
      runs.set(`${before}|${repeated}|${after}`, [before, repeated, after]);
  };
  for (const sample of await sampleMatches(pattern))
    for (let end = 0; end <= sample.length; end++) {
      const before = sample.slice(0, end);
      for (const part of [before.slice(-1), before.slice(-2), ...COMMON_CHARACTERS]) add(before, part);
      for (const part of [before, `${before}.`, before.slice(-1)]) add("\0", part);
    }
  return [...runs.values()];
}

/** fast-check can't generate assertions or backreferences, and is slow for Unicode properties, so these are removed. */
async function sampleMatches({ source, unicode }: RegExp): Promise<string[]> {
  const looseSource = source
    .replace(/\\p\{\w+\}/g, "\\u200b")
    .replace(/\[(?:\\.|[^\\\]])*\]|\\.|\(\?<?[=!]|[$^]|[*+?}]\?/g, (token) => {
      if (/^(?:\\[bB1-9]|[$^])$/.test(token)) return "";
      return token.startsWith("(") ? "(?:" : token.replace(/^([*+?}])\?$/, "$1");
    });
  const matches = fc.stringMatching(new RegExp(`^(?:${looseSource})$`, unicode ? "u" : ""), {
    size: "xsmall",
  });
  return (await fc.sample(matches, { seed: 1, numRuns: 8 })).map((sample) => sample.slice(0, 40));
}
