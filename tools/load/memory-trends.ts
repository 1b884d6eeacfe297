import type { Sample } from "./sample.ts";

/** `given back` means memory grew under load but, once idle, was no higher than after warm-up. */
type MemoryVerdict = Verdict | "given back";

/** One process's trend for one metric over the second half of the run, in bytes. */
export interface MemoryTrend extends Omit<Trend, "verdict"> {
  readonly process: string;
  readonly metric: Metric;
  /** Allowed growth per hour. */
  readonly limit: number;
  /** Whether growth indicates a problem in Holdfast. */
  readonly counts: boolean;
  readonly verdict: MemoryVerdict;
}

/** `heap` is JavaScript memory after garbage collection, including off-heap buffers. */
type Metric = "heap" | "RSS" | "used memory";

type Read = (sample: Sample) => number | undefined;

export const MB = 1_048_576;
export const megabytes = (bytes = Number.NaN): string =>
  Number.isNaN(bytes) ? "–" : (bytes / MB).toFixed(1);
const HEAP_LIMIT = MB;
/** RSS fluctuates because the garbage collector takes more memory when it's available. */
const RSS_LIMIT = 10 * MB;
/** Warm-up time for keys, compiled code, and caches to reach their normal size. */
export const SETTLED_AFTER_MINUTES = 5;

/**
 * Ignores growth in the HTTP clients, workerd's RSS (which grows with every request to any Worker), and the engine's
 * RSS (which garbage collection never returns). The service's heap and the engine's reported memory are still checked.
 */
const IGNORED = /^http |^(workerd|engine) RSS$/;

/** Returns no trends if warm-up takes more than half the run. */
export function memoryTrends(samples: readonly Sample[], atRest: Sample): MemoryTrend[] {
  const end = samples.at(-1)?.minutes ?? 0;
  if (end / 2 < SETTLED_AFTER_MINUTES) return [];
  const late = samples.filter(({ minutes }) => minutes >= end / 2);
  const settled = samples.find(({ minutes }) => minutes >= SETTLED_AFTER_MINUTES);

  const trendOf = (process: string, metric: Metric, limit: number, read: Read): MemoryTrend[] => {
    const points = late.flatMap((sample) => {
      const value = read(sample);
      return value === undefined ? [] : [{ hours: sample.minutes / 60, value }];
    });
    if (points.length === 0) return [];
    const { verdict, ...line } = trend(points, limit);
    const givenBack =
      verdict === "growing" && metric === "RSS" && settled && isAtMost(read(atRest), read(settled));
    return [
      {
        process,
        metric,
        limit,
        counts: !IGNORED.test(`${process} ${metric}`),
        ...line,
        verdict: givenBack ? "given back" : verdict,
      },
    ];
  };
  const names = Object.keys(late[0]?.processes ?? {});
  return [
    ...names.flatMap((name) => [
      ...trendOf(name, "heap", HEAP_LIMIT, heap(name)),
      ...trendOf(name, "RSS", RSS_LIMIT, ({ processes }) => processes[name]?.rss),
    ]),
    ...trendOf("engine", "used memory", HEAP_LIMIT, ({ engine }) => engine.usedMemory),
  ];
}

function heap(name: string): Read {
  return ({ processes }) => {
    const { heapUsed, external = 0 } = processes[name] ?? {};
    return heapUsed === undefined ? undefined : heapUsed + external;
  };
}

function isAtMost(value = Number.POSITIVE_INFINITY, other = 0): boolean {
  return value <= other;
}

/** A least-squares fit. */
export interface Trend {
  readonly mean: number;
  /** Per hour. */
  readonly slope: number;
  /** Half-width of the slope's 95% confidence interval. `Infinity` for fewer than ten points. */
  readonly margin: number;
  readonly verdict: Verdict;
}

/**
 * `growing` if the slope's entire 95% confidence interval is above the limit, `flat` if it's entirely below, and
 * otherwise `unclear` (the run was too short or the metric too noisy).
 */
export type Verdict = "flat" | "growing" | "unclear";

export interface Point {
  readonly hours: number;
  readonly value: number;
}

/** A ten-minute run has ten points. With more points, the confidence level is slightly above 95%. */
const LEAST_POINTS = 10;
/** The 97.5% quantile of Student's t for ten points (eight degrees of freedom). */
const STUDENT_T = 2.306;

/** @param limit - The hourly slope above which a metric is considered growing. */
export function trend(points: readonly Point[], limit: number): Trend {
  const count = points.length;
  const mean = average(points.map(({ value }) => value));
  const middle = average(points.map(({ hours }) => hours));
  const spread = points.reduce((sum, { hours }) => sum + (hours - middle) ** 2, 0);
  const slope =
    points.reduce((sum, { hours, value }) => sum + (hours - middle) * (value - mean), 0) / (spread || 1);
  const residual = points.reduce(
    (sum, { hours, value }) => sum + (value - mean - slope * (hours - middle)) ** 2,
    0,
  );
  const margin =
    count >= LEAST_POINTS && spread > 0
      ? STUDENT_T * Math.sqrt(residual / (count - 2) / spread)
      : Number.POSITIVE_INFINITY;
  return { mean, slope, margin, verdict: verdictOf(slope, margin, limit) };
}

function verdictOf(slope: number, margin: number, limit: number): Verdict {
  if (slope - margin > limit) return "growing";
  return slope + margin <= limit ? "flat" : "unclear";
}

function average(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / (values.length || 1);
}
