import type { Sample } from "./metrics-snapshot.ts";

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

type MetricReader = (sample: Sample) => number | undefined;

export const MB = 1_048_576;
export const formatMegabytes = (bytes = Number.NaN): string =>
  Number.isNaN(bytes) ? "–" : (bytes / MB).toFixed(1);
const HEAP_LIMIT = MB;
/** RSS fluctuates because the garbage collector takes more memory when it's available. */
const RSS_LIMIT = 10 * MB;
/** Warm-up time for keys, compiled code, and caches to reach their normal size. */
export const WARM_UP_MINUTES = 5;

/**
 * Ignores growth in the HTTP clients, workerd's RSS (which grows with every request to any Worker), and the engine's
 * RSS (which garbage collection never returns). The service's heap and the engine's reported memory are still checked.
 */
const IGNORED_METRICS = /^http |^(workerd|engine) RSS$/;

/** Returns no trends if warm-up takes more than half the run. */
export function memoryTrends(samples: readonly Sample[], idleSample: Sample): MemoryTrend[] {
  const totalMinutes = samples.at(-1)?.minutes ?? 0;
  if (totalMinutes / 2 < WARM_UP_MINUTES) return [];
  const secondHalf = samples.filter(({ minutes }) => minutes >= totalMinutes / 2);
  const warmSample = samples.find(({ minutes }) => minutes >= WARM_UP_MINUTES);

  const trendOf = (process: string, metric: Metric, limit: number, read: MetricReader): MemoryTrend[] => {
    const points = secondHalf.flatMap((sample) => {
      const value = read(sample);
      return value === undefined ? [] : [{ hours: sample.minutes / 60, value }];
    });
    if (points.length === 0) return [];
    const { verdict, ...fit } = fitTrend(points, limit);
    const isReclaimed =
      verdict === "growing" && metric === "RSS" && warmSample && isAtMost(read(idleSample), read(warmSample));
    return [
      {
        process,
        metric,
        limit,
        counts: !IGNORED_METRICS.test(`${process} ${metric}`),
        ...fit,
        verdict: isReclaimed ? "given back" : verdict,
      },
    ];
  };
  const names = Object.keys(secondHalf[0]?.processes ?? {});
  return [
    ...names.flatMap((name) => [
      ...trendOf(name, "heap", HEAP_LIMIT, heapReader(name)),
      ...trendOf(name, "RSS", RSS_LIMIT, ({ processes }) => processes[name]?.rss),
    ]),
    ...trendOf("engine", "used memory", HEAP_LIMIT, ({ engine }) => engine.usedMemory),
  ];
}

function heapReader(name: string): MetricReader {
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
const MIN_POINTS = 10;
/** The 97.5% quantile of Student's t for ten points (eight degrees of freedom). */
const STUDENT_T = 2.306;

/** @param limit - The hourly slope above which a metric is considered growing. */
export function fitTrend(points: readonly Point[], limit: number): Trend {
  const count = points.length;
  const mean = average(points.map(({ value }) => value));
  const meanHours = average(points.map(({ hours }) => hours));
  const sumOfSquares = points.reduce((sum, { hours }) => sum + (hours - meanHours) ** 2, 0);
  const slope =
    points.reduce((sum, { hours, value }) => sum + (hours - meanHours) * (value - mean), 0) /
    (sumOfSquares || 1);
  const residual = points.reduce(
    (sum, { hours, value }) => sum + (value - mean - slope * (hours - meanHours)) ** 2,
    0,
  );
  const margin =
    count >= MIN_POINTS && sumOfSquares > 0
      ? STUDENT_T * Math.sqrt(residual / (count - 2) / sumOfSquares)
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
