import { REFUSAL_REASONS } from "@holdfast/sdk/internal";
import { createRoute, type RouteConfig, z } from "@hono/zod-openapi";
import { durationMsSchema, lockName, token } from "../common-schemas.ts";
import { PROBLEMS, type ProblemBody, type ProblemCode, type Scope, WAIT_FIELDS } from "../shared-types.ts";

/**
 * Defines a route, deriving error responses from its security requirements and inputs.
 *
 * @param config - `problems` lists any additional error codes.
 */
export function defineRoute<
  const Method extends RouteConfig["method"],
  const Path extends string,
  Config extends Partial<RouteConfig> &
    Pick<RouteConfig, "responses"> & { readonly problems?: readonly ProblemCode[] },
>(method: Method, path: Path, operationId: string, summary: string, config: Config) {
  const { problems = [], ...routeFields } = config;
  const { body, params, query } = config.request ?? {};
  const problemCodes: ProblemCode[] = [
    ...(config.security?.length ? [...AUTH_PROBLEM_CODES, ...SERVER_PROBLEM_CODES] : []),
    ...(body ? BODY_PROBLEM_CODES : params || query ? (["invalid-argument"] as const) : []),
    ...problems,
    ...(LOCK_PATH_PATTERN.test(path) ? (["kind-mismatch"] as const) : []),
  ];
  const responses: Config["responses"] = { ...config.responses, ...errorResponses(problemCodes) };
  const route = { ...(routeFields as unknown as Config), responses, method, path, operationId, summary };
  // TypeScript can't tell that a generic `Config` has no unknown keys.
  return createRoute<Path, typeof route>(route as never);
}

/** A name belongs to one kind of lock, so each kind needs its own example. */
export const namePathParams = (example: string) =>
  z.object({ name: lockName.openapi({ param: { name: "name", in: "path" }, example }) });
export const lockNamePathParams = namePathParams("invoice:42");
export const jsonResponse = <T extends z.ZodType>(schema: T, description: string) => ({
  description,
  content: { "application/json": { schema } },
});
/** @param example - Replaces the schema's example, if that doesn't suit this route. */
export const jsonBody = <T extends z.ZodType>(schema: T, example?: object) => ({
  content: { "application/json": { schema, ...(example && { example }) } },
  required: true as const,
});
export const streamResponse = (description: string) => ({
  description,
  content: { "text/event-stream": { schema: z.string() } },
});

/** Routes that can return `kind-mismatch`. */
const LOCK_PATH_PATTERN = /^\/v1\/(locks\/|leases|latches)/;

export const SERVER_PROBLEM_CODES = [
  "internal",
  "misconfigured",
  "unavailable",
  "under-replicated",
  "refused",
] as const;
const AUTH_PROBLEM_CODES = ["unauthorized", "forbidden", "rate-limited", "malformed-path"] as const;
const BODY_PROBLEM_CODES = [
  "malformed-json",
  "body-too-large",
  "unsupported-media-type",
  "invalid-argument",
] as const;

const HEADERS_BY_STATUS: Record<number, Record<string, { description: string; schema: object }>> = {
  401: {
    "WWW-Authenticate": {
      description: "Why the key or token was rejected.",
      schema: { type: "string" },
    },
  },
  409: retryAfterHeader("Seconds until the current lease expires. Only set for `held` and `queue-full`."),
  429: retryAfterHeader("Seconds until requests are allowed again."),
  503: retryAfterHeader("Seconds to wait before retrying. Not set for `refused` or `misconfigured`."),
};

function retryAfterHeader(description: string) {
  return { "Retry-After": { description, schema: { type: "integer", minimum: 1 } } };
}

function errorResponses(problemCodes: readonly ProblemCode[]) {
  const responses: Record<number, { description: string; content: object; headers?: object }> = {};
  const examples: Record<number, Record<string, object>> = {};
  for (const code of problemCodes) {
    const { status, title } = PROBLEMS[code];
    const existingResponse = responses[status];
    const statusExamples = { ...examples[status], [code]: { $ref: `#/components/examples/${code}` } };
    examples[status] = statusExamples;
    responses[status] = {
      description: existingResponse
        ? `${existingResponse.description}. ${title} (${code})`
        : `${title} (${code})`,
      content: { "application/problem+json": { schema: problem, examples: statusExamples } },
      ...(HEADERS_BY_STATUS[status] && { headers: HEADERS_BY_STATUS[status] }),
    };
  }
  return responses;
}

export const requiresScope = (scope: Scope, tag: string) => ({
  tags: [tag],
  security: [{ key: [scope] }, { jwt: [scope] }],
});
export const idempotent = z.object({
  "idempotency-key": z
    .string()
    .optional()
    .openapi({
      description: `The attempt ID, if the body has no attemptId. ${token.description ?? ""}`.trim(),
    }),
});

export const repeatable = z.object({
  "idempotency-key": token
    .optional()
    .describe(
      "A random ID for this action. Repeating the request with the same ID returns the first result.",
    ),
});

const fieldError = z.object({
  field: z.string().openapi({ description: "The name of the invalid field.", example: "ttlMs" }),
  detail: z.string(),
});

const waitFields = Object.fromEntries(
  Object.entries(WAIT_FIELDS).map(([name, description]) => [
    name,
    durationMsSchema.optional().openapi({ description }),
  ]),
) as Record<keyof typeof WAIT_FIELDS, z.ZodOptional<typeof durationMsSchema>>;

/** Schema for an error response (RFC 9457). */
export const problem = z
  .object({
    type: z.string().openapi({ example: "urn:holdfast:problem:held" }),
    title: z.string(),
    status: z.int(),
    code: z.enum(Object.keys(PROBLEMS) as [ProblemCode, ...ProblemCode[]]),
    detail: z.string(),
    errors: z.array(fieldError).optional().describe("The invalid fields. Only set for `invalid-argument`."),
    maxTtlMs: durationMsSchema
      .optional()
      .describe("The caller's lease limit. Only set for `invalid-argument`, if the request exceeded it."),
    ...waitFields,
    blocked: z
      .int()
      .min(0)
      .optional()
      .describe("The zero-based index of the busy lock. Only set for `held`."),
    retryInMs: durationMsSchema
      .optional()
      .describe(
        "How long to wait before retrying. Only set for `held` on quorum (multi-node) locks, which have no queue, if the request uses `inQueue` or asks for multiple locks without waiting.",
      ),
    storeTime: z
      .int()
      .optional()
      .describe("The database server's time. Only set for `held` and `queue-full`."),
    reason: z
      .enum(["expired", "taken", "max-hold", ...REFUSAL_REASONS])
      .optional()
      .describe(
        "The cause of a `lost` error or some `refused` errors. `quota` means the database hit its plan limit.",
      ),
    fence: z.int().optional().describe("The lease's fencing token, if known. Only set for `lost`."),
  })
  .openapi("Problem") satisfies z.ZodType<ProblemBody>;
