// The body and the headers of a stored response belong to one customer. Its outline has neither, and still says what a
// retry gets.

export interface Outline {
  readonly status: number;
  readonly notKept?: string;
  readonly version?: unknown;
  /** Set in the place of the body and the headers. */
  readonly redacted?: true;
}

/** Nested wrappers and corrected requests add to the key of `onceKeyOf`, and so may an app's own function `once`. */
export function mayBeRequestKey(key: string): boolean {
  return /http:[0-9a-f]{64}/.test(key);
}

/** Returns `undefined` unless this result is a `StoredResponse` or an outline. An app may have such a key for its own results. */
export function outlineOf(key: string, result: string | null): Outline | undefined {
  if (result === null || !mayBeRequestKey(key)) return undefined;
  const { status, notKept, version, headers, body, redacted } = parseFields(result);
  if (typeof notKept === "string") return { status: Number(status), version, notKept };
  // `body` is the field of a `Response` that `once` itself has stored.
  const hasContent = Array.isArray(headers) && body === undefined;
  const isResponse = typeof status === "number" && (hasContent || redacted === true);
  return isResponse ? { status, version, redacted: true } : undefined;
}

function parseFields(json: string): Record<string, unknown> {
  try {
    return Object(JSON.parse(json));
  } catch {
    // A client of the lock service can store any text.
    return {};
  }
}
