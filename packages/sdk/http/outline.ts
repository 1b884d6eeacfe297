// A stored response's body and headers are private to one customer. An outline omits both but still shows what a retry
// gets.

export interface Outline {
  readonly status: number;
  readonly notKept?: string;
  readonly version?: unknown;
  /** Replaces the body and headers. */
  readonly redacted?: true;
}

/** Nested wrappers, corrected requests, and custom `once` functions can all add to the key from `onceKeyOf`. */
export function mayBeRequestKey(key: string): boolean {
  return /http:[0-9a-f]{64}/.test(key);
}

/**
 * Returns an outline, or `undefined` if the result is neither a `StoredResponse` nor an outline. An app may use similar
 * keys for its own results.
 */
export function outlineOf(key: string, result: string | null): Outline | undefined {
  if (result === null || !mayBeRequestKey(key)) return undefined;
  const { status, notKept, version, headers, body, redacted } = parseFields(result);
  if (typeof notKept === "string") return { status: Number(status), version, notKept };
  // `body` indicates a `Response` stored by `once` itself.
  const hasContent = Array.isArray(headers) && body === undefined;
  const isResponse = typeof status === "number" && (hasContent || redacted === true);
  return isResponse ? { status, version, redacted: true } : undefined;
}

function parseFields(json: string): Record<string, unknown> {
  try {
    return Object(JSON.parse(json));
  } catch {
    // Lock service clients can store any string.
    return {};
  }
}
