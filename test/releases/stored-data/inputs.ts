// What the recorder passed to each build. The tests repeat these calls, so changing one means recording again.

export const MINUTE_MS = 60_000;
export const HOUR_MS = 3_600_000;
export const DAY_MS = 86_400_000;
/** Long enough that no lease expires unless a test waits for it. */
export const HELD = { ttlMs: HOUR_MS, renew: false } as const;
export const LATCH = { count: 3, keepMs: HOUR_MS } as const;

export const HOURLY = { schedule: "0 * * * *", timeZone: "UTC", throwOnFailure: false } as const;
/** Recording starts at hour 0, as virtual time does. */
export const atHour = (hour: number): string => new Date(Date.UTC(2030, 0, 1, hour)).toISOString();
/** b1fa972 stored all of these as written, and builds up to 9f9c896a kept the seconds. */
export const UNNORMALIZED_RUNS = [
  { job: "trailing space ", occurrence: "2029-12-31T02:00:00.000Z" },
  { job: "offset", occurrence: "2029-12-31T03:00:00+0100" },
  { ...HOURLY, job: "seconds", occurrence: "2029-12-31T02:00:07.000Z" },
] as const;

export const typedResult = (): object => ({
  date: new Date(0),
  bigint: 2n ** 64n,
  infinity: Number.POSITIVE_INFINITY,
  undefined: [undefined],
  url: new URL("https://example.com/a"),
  map: new Map([["a", new Set([1])]]),
  buffer: Buffer.from("pdf"),
  bytes: Uint8Array.of(0, 255),
});
export const binaryResult = (): object => ({
  buffer: Uint8Array.of(1, 2).buffer,
  floats: Float64Array.of(0.5),
});

export const BINARY_BODY = Uint8Array.of(0xff, 0xfe, 0);
export const FORM = {
  type: "multipart/form-data; boundary=edge",
  body: '--edge\r\ncontent-disposition: form-data; name="amount"\r\n\r\n420\r\n--edge--\r\n',
} as const;
export const scope = (): string => "ann";

export function paymentRequest(key: string, { type = "application/json", body = "420" } = {}): Request {
  const headers = { "content-type": type, "idempotency-key": key };
  return new Request("https://app.example/payments?now", { method: "POST", headers, body });
}

export const LAMBDA_EVENTS = {
  scheduled: { time: atHour(0), resources: ["arn:aws:events:us-east-1:123456789012:rule/report"] },
  /** A run that an operator started. Builds through 0b54be75 read `manual`, and later ones read `extraRun`. */
  manual: { manual: true, extraRun: "rerun", to: "ann" },
} as const;
export const lambdaContext = () => ({ awsRequestId: "request-1", getRemainingTimeInMillis: () => MINUTE_MS });

/** Two half-done runs. The second has a namespace, which is part of its steps' idempotency keys. */
export const DECLINED_RUN = { job: "declined", occurrence: atHour(0) } as const;
export const CRASHED_RUN = { job: "crashed", occurrence: atHour(0) } as const;
export const CRASHED_NAMESPACE = "shop";

/** A daily job, before and after it moved. Both are due on January 1 in UTC, but the first is December 31 locally. */
const DAILY = { job: "daily", oncePer: "day", throwOnFailure: false } as const;
export const NEW_YORK_RUN = {
  ...DAILY,
  schedule: "0 19 * * *",
  timeZone: "America/New_York",
  occurrence: atHour(0),
} as const;
export const UTC_RUN = { ...DAILY, schedule: "0 6 * * *", timeZone: "UTC", occurrence: atHour(6) } as const;

/** A multi-lock request whose caller chose its identity. */
export const CHOSEN_CLAIM = { attemptId: "attempt-of-mine", owner: "owner-of-mine" } as const;

/** The `Idempotency-Key` of each admin request. */
export const REQUEST_IDS = {
  create: "request-that-creates-a-key",
  withdraw: "request-that-was-withdrawn",
  revoke: "request-that-revokes-a-key",
  forceRelease: "request-that-force-releases",
  removeJob: "request-that-removes-a-job",
} as const;

/** An operator's call that allows an occurrence to run again. */
export const RERUN = { job: "rerun", occurrence: "a", force: true, id: "call-that-allows-a-rerun" } as const;
