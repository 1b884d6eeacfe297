import { LIMITS as LOCKS, type Range, TOKEN_PATTERN } from "@holdfast/sdk/commands";
import { z } from "@hono/zod-openapi";

/** Request limits, extending `LIMITS` from `holdfast/commands`. */
export const LIMITS = {
  ...LOCKS,
  /** Maximum body size, in bytes. */
  bodyBytes: 16_384,
  /**
   * How long a request can wait for a lock, in milliseconds. Proxies and browsers close connections that are idle for
   * longer.
   */
  waitMs: { min: 0, max: 25_000 },
  /** Rows per page. */
  page: { min: 1, max: 100 },
} as const;

/**
 * A string limited to the lock name length. The extra check is needed because the limit is in UTF-16 code units, but
 * Zod's `max` counts code points, which can take two units. `lockName` also rejects unpaired surrogates, which can't be
 * URL-encoded.
 */
const nameStringSchema = z
  .string()
  .max(LIMITS.nameLength.max, { abort: true })
  .refine(
    (name) => name.length <= LIMITS.nameLength.max,
    `must be at most ${LIMITS.nameLength.max} UTF-16 code units long`,
  );

/** Schema for a lock name. */
export const lockName = nameStringSchema
  .min(1)
  .refine((name) => !/\p{Surrogate}/u.test(name), "must be well-formed Unicode")
  .openapi({ description: "The lock's name: 1 to 512 UTF-16 code units.", example: "invoice:42" });

/** Schema for a lock name prefix. */
export const prefix = nameStringSchema.describe("A lock name prefix.");

export const EXAMPLE_FENCE = 1_795_256_582_079_548;
/** Examples include `attemptId` only where it's required. A placeholder that's left in would match no lease. */
export const EXAMPLE_CLAIM = { owner: "Vm3kXq0T8sYc1LzRaP5d_w", attemptId: "b7Hn2Wc9RfJx4QeUy6Zt1g" };

/** Schema for an owner token or attempt ID. */
export const token = z
  .string()
  .regex(TOKEN_PATTERN, "must be 8 to 128 characters from the set [A-Za-z0-9_.:-]")
  .openapi({ example: EXAMPLE_CLAIM.owner });

export const within = ({ min, max }: Range) => z.int().min(min).max(max);
/** An integer in a query string. Piping to `within` would validate it too, but OpenAPI would call it a `number`. */
export const integerQueryParam = ({ min, max }: Range) => z.coerce.number().int().min(min).max(max);
/** OpenAPI would call a plain literal a `number`, and a generated client could then round the union's other values. */
export const zero = z.literal(0).openapi({ type: "integer", enum: [0] });

export const ttlMs = within(LIMITS.ttlMs);
export const DEFAULT_TTL_MS = 30_000;
export const fence = z.int().min(1).openapi({ example: EXAMPLE_FENCE });
/**
 * Builds the schema for a page cursor. A cursor is a 64-bit number whose prefix matches the regex `prefixPattern`. If
 * the regex `alternativePattern` is given, a cursor can match that instead.
 */
const cursorSchema = (prefixPattern = "", alternativePattern = "") => {
  const pattern = new RegExp(
    `^${prefixPattern}(\\d{1,20})$${alternativePattern && `|^${alternativePattern}$`}`,
  );
  return z
    .string()
    .regex(pattern, { abort: true })
    .refine(
      (text) => BigInt(pattern.exec(text)?.[1] ?? "") < 2n ** 64n,
      "must be the cursor returned with the previous page",
    )
    .describe("The cursor returned with the previous page.");
};
export const keyCursor = cursorSchema();
/**
 * A job cursor has two forms. A dot followed by a number is an offset into the job list. A plain number is a SCAN
 * cursor, used to find jobs that aren't in that list.
 */
export const jobCursor = cursorSchema("\\.?");
/**
 * For an unsorted list, this is a SCAN cursor, prefixed with the node number if the service uses a quorum. For a sorted
 * list, it's an offset or the previous page's last name.
 */
export const lockCursor = cursorSchema("(?:\\d{1,2}\\.)?", "after-[\\w-]+");
const ISO_8601 = /^\d{4}-\d\d-\d\d(?:T\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[+-]\d\d:?\d\d))?$/i;
/** Milliseconds since the epoch. */
export const timestampSchema = z.int().min(0).openapi({ example: 1_795_256_641_773 });
/** A timestamp in a query string. Also accepts ISO 8601, which is easier to type. */
export const sinceQueryParam = z
  .preprocess(
    (text) => (typeof text === "string" && ISO_8601.test(text) ? Date.parse(text) : Number(text)),
    z
      .int("must be milliseconds since the epoch, or ISO 8601 with a time zone, such as 2026-11-21T02:00:00Z")
      .min(0),
  )
  .openapi({
    type: "integer",
    minimum: 0,
    description: "Milliseconds since the epoch, or ISO 8601 with a time zone.",
    example: 1_795_256_641_773,
  });
export const durationMsSchema = z.int().min(0);
/** How long the client has waited. The service can't measure waits between requests. Maximum: 2,147,483,647. */
export const waitedMs = z.int().min(0).max(2_147_483_647);
export const leaseMode = z.enum(["exclusive", "shared"]);
export const lockKind = z.enum(["mutex", "readwrite", "semaphore"]);
export const attemptHash = z
  .string()
  .regex(/^[0-9a-f]{40}$/)
  .describe(
    "The attempt's SHA-1 hash, in hex. It identifies a holder or waiter but can't be used as a credential.",
  );
export const jwtSubject = z
  .string()
  .describe("The `sub` claim in the requester's JWT. Unlike `metadata`, it's verified by the service.");
export const holderFilterParam = z.string().trim().min(1).max(100).optional().openapi({
  description:
    "Filter by holder. Matches a name from the holder's metadata (such as a hostname), its key's label, or the start of its hash.",
  example: "build-3",
});
export const releaseOutcome = z.enum(["released", "expired", "lost"]);

export const metadata = z
  .unknown()
  .refine(fitsMetadataLimit, `must be JSON of at most ${LIMITS.metadataLength.max} characters`)
  .describe(
    "Any JSON value up to 1,024 characters. Anyone inspecting the lock sees it, so don't include secrets.",
  );

function fitsMetadataLimit(value: unknown): boolean {
  try {
    return (JSON.stringify(value) ?? "").length <= LIMITS.metadataLength.max;
  } catch {
    return false; // nested too deeply
  }
}
