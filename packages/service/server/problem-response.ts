import {
  type FieldError,
  PROBLEMS,
  type ProblemBody,
  type ProblemCode,
  type Scope,
} from "../protocol/index.ts";

/** Additional headers and body fields for an error response. */
export interface ProblemExtras {
  readonly headers?: Readonly<Record<string, string>>;
  /** Extension members for the body (RFC 9457 §3.2). */
  readonly members?: Partial<Omit<ProblemBody, "type" | "title" | "status" | "code" | "detail">>;
}

/** Errors where a quick retry may succeed. */
const RETRYABLE_CODE_PATTERN = /^(rate-limited|unavailable|stopping|under-replicated|newer-format)$/;

/**
 * Matches the platform's error text in a message. That text always comes after "the connection failed" or "the request
 * failed", and after the system error code if there is one.
 */
const PLATFORM_ERROR_PATTERN = /(the (?:connection|request) failed(?: \([A-Z_]+\))?): .*/s;

/** An error sent as `application/problem+json` (RFC 9457). Its message is visible to the caller. */
export class Problem extends Error {
  readonly code: ProblemCode;
  readonly extras: ProblemExtras;
  /** @internal The message with the platform's explanation, which may name the database. Never send it to a caller. */
  readonly logMessage: string;

  constructor(code: ProblemCode, detail: string, extras: ProblemExtras = {}) {
    super(PROBLEMS[code].status >= 500 ? detail.replace(PLATFORM_ERROR_PATTERN, "$1.") : detail);
    this.logMessage = detail;
    this.name = "Problem";
    this.code = code;
    this.extras = extras;
  }

  get status(): number {
    return PROBLEMS[this.code].status;
  }

  /** Returns the error as an HTTP response. */
  toResponse(): Response {
    const { code, message: detail, extras } = this;
    const { status, title } = PROBLEMS[code];
    const body: ProblemBody = {
      type: `urn:holdfast:problem:${code}`,
      title,
      status,
      code,
      detail,
      ...extras.members,
    };
    return new Response(JSON.stringify(body), {
      status,
      headers: {
        "content-type": "application/problem+json",
        ...(RETRYABLE_CODE_PATTERN.test(code) && { "retry-after": "1" }),
        ...extras.headers,
      },
    });
  }
}

export function validationProblem(
  errors: readonly FieldError[],
  members?: ProblemExtras["members"],
): Problem {
  const detail = errors.map((error) => `${error.field}: ${error.detail}`).join(" ");
  return new Problem("invalid-argument", detail, { members: { errors: [...errors], ...members } });
}

/** Returns a 503 for a configuration error that only the operator can fix. */
export function misconfigured(detail: string): Problem {
  return new Problem(
    "misconfigured",
    `This service is not configured correctly. Details for the operator: ${detail}`,
  );
}

/** The errors below include RFC 6750 §3 challenges. Their messages are fixed and never echo caller input. */

const REALM = 'Bearer realm="holdfast"';

export function missingToken(): Problem {
  return unauthorized(REALM, "Send the header Authorization: Bearer <API key or token>.");
}

export function invalidToken(detail: string): Problem {
  return unauthorized(`${REALM}, error="invalid_token"`, detail);
}

export function missingScope(scope: Scope, detail = `This request requires the ${scope} scope.`): Problem {
  const challenge = `${REALM}, error="insufficient_scope", scope="${scope}"`;
  return new Problem("forbidden", detail, {
    headers: { "www-authenticate": challenge },
  });
}

function unauthorized(challenge: string, detail: string): Problem {
  return new Problem("unauthorized", detail, { headers: { "www-authenticate": challenge } });
}
