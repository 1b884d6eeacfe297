import * as fc from "fast-check";

/** Describes a handler, its middleware, and its client. Each framework implements the plan differently. */
export interface Plan {
  /** `shared callback` responds from a connection that all requests share, as with a database driver. */
  readonly style: "async" | "callback" | "shared callback";
  readonly reply: (typeof REPLIES)[number];
  readonly status: number;
  readonly header: readonly [name: string, value: string];
  readonly bytes: number;
  /** `rewriting` mimics the framework's typical middleware: it compresses, copies, or adds a header to the response. */
  readonly around: "nothing" | "cors" | "rewriting" | "another wrapper";
  readonly leaves: "never" | "before the handler" | "during the work" | "during the body";
}

const REPLIES = [
  ...(["value", "bare", "empty", "written", "piped", "file"] as const),
  ...(["thrown", "HTTP error", "broken off"] as const),
];

/** Exceeds the default `maxAnswerBytes`. */
export const OVERSIZED_BYTES = 70_000;
export const BODY_LENGTHS = [2, 3000, 40_000, OVERSIZED_BYTES];

const HEADERS = [
  ["location", "/orders/1"],
  ["content-disposition", 'attachment; filename="receipt.txt"'],
  ["cache-control", "private, max-age=5"],
  ["set-cookie", "session=1"],
  ["x-empty", ""],
] as const;

export const INVALID_HEADER = ["location", "/thanks?name=Łódź"] as const;

/** Picks uniformly. List a value twice to make it more likely. */
export const oneOf = <const T extends unknown[]>(...values: T) =>
  fc.noBias(fc.constantFrom<T[number][]>(...values));

export const plans: fc.Arbitrary<Plan> = fc
  .record({
    style: oneOf("async", "callback", "shared callback"),
    reply: oneOf(...REPLIES),
    status: oneOf(200, 201, 204, 303, 402, 429, 500, 503, 700),
    header: oneOf(...HEADERS, ...HEADERS, INVALID_HEADER),
    bytes: oneOf(2, 3000, ...BODY_LENGTHS),
    around: oneOf("nothing", "cors", "rewriting", "another wrapper"),
    leaves: oneOf("never", "never", "before the handler", "during the work", "during the body"),
  })
  .filter(hasReliableBaseline);

/**
 * Excludes plans where the unwrapped handler is an unreliable baseline. Node drops the body of an error that follows a
 * 204. After an invalid header, Fastify drops all headers, but a replay doesn't.
 */
function hasReliableBaseline({ status, reply, header, around }: Plan): boolean {
  if (header === INVALID_HEADER) return status !== 204 && around !== "cors";
  return status !== 204 || reply !== "broken off";
}

/** The status for the `HTTP error` reply. */
export const errorStatusOf = ({ status }: Plan) => (status >= 400 && status < 600 ? status : 429);
