/**
 * A raw RESP2 reply. Bulk strings are buffers, status lines are strings, and nil is null. An error reply is an `Error`
 * with the server's message, minus the leading "-".
 */
export type Reply = Buffer | string | bigint | null | Error | Reply[];

/** How strings are encoded in JSON. `utf8` replaces invalid bytes with U+FFFD. */
type TextEncoding = "utf8" | "base64";

export interface ReplyFormat {
  resp2: boolean;
  encoding: TextEncoding;
}

export type RequestKind = "single" | "pipeline" | "transaction";

export interface GatewayResponse {
  status: number;
  body: string | Buffer;
  headers: Readonly<Record<string, string>>;
}

export const JSON_HEADERS: Readonly<Record<string, string>> = { "content-type": "application/json" };
const RESP2_HEADERS = { "content-type": "application/octet-stream" };

export const errorBody = (message: string): string => JSON.stringify({ error: message });

const encodeString = (value: Buffer | string, encoding: TextEncoding): string =>
  encoding === "base64" ? `"${Buffer.from(value).toString("base64")}"` : JSON.stringify(value.toString());

const encodeValue = (reply: Exclude<Reply, Error>, encoding: TextEncoding, isTopLevel: boolean): string => {
  if (reply === null) return "null";
  if (Array.isArray(reply)) return `[${reply.map((item) => encodeElement(item, encoding)).join(",")}]`;
  if (typeof reply === "bigint") return String(reply);
  // Don't encode a top-level "OK", because it's the only string that clients don't base64-decode.
  if (isTopLevel && reply.length === 2 && reply.toString() === "OK") return '"OK"';
  return encodeString(reply, encoding);
};

const encodeElement = (reply: Reply, encoding: TextEncoding): string =>
  reply instanceof Error ? encodeString(reply.message, encoding) : encodeValue(reply, encoding, false);

/** Returns `{"result": …}` or `{"error": "…"}`. Error messages are never encoded. */
const jsonReply = (reply: Reply, encoding: TextEncoding): string =>
  reply instanceof Error ? errorBody(reply.message) : `{"result":${encodeValue(reply, encoding, true)}}`;

/** Converts a reply to plain values for in-process callers: strings, numbers (if exact), null, and arrays. */
export const toPlainValue = (reply: Reply): unknown => {
  if (reply instanceof Buffer) return reply.toString();
  if (Array.isArray(reply)) return reply.map(toPlainValue);
  if (typeof reply !== "bigint") return reply;
  const number = Number(reply);
  return Number.isSafeInteger(number) ? number : reply;
};

const CRLF = "\r\n";

const appendResp2 = (reply: Reply, chunks: (string | Buffer)[]): void => {
  if (reply === null) chunks.push("$-1\r\n");
  else if (reply instanceof Error) chunks.push(`-${reply.message}${CRLF}`);
  else if (Array.isArray(reply)) {
    chunks.push(`*${reply.length}${CRLF}`);
    for (const item of reply) appendResp2(item, chunks);
  } else if (reply instanceof Buffer) chunks.push(`$${reply.length}${CRLF}`, reply, CRLF);
  else chunks.push(`${typeof reply === "bigint" ? ":" : "+"}${reply}${CRLF}`);
};

/** Every nil becomes a null bulk string. */
const encodeResp2 = (replies: readonly Reply[]): Buffer => {
  const chunks: (string | Buffer)[] = [];
  for (const reply of replies) appendResp2(reply, chunks);
  return Buffer.concat(chunks.map((chunk) => (typeof chunk === "string" ? Buffer.from(chunk) : chunk)));
};

/** Builds the response from the replies, or from the error that aborted a transaction. */
export const buildResponse = (
  requestKind: RequestKind,
  repliesOrError: readonly Reply[] | Error,
  { resp2, encoding }: ReplyFormat,
): GatewayResponse => {
  if (repliesOrError instanceof Error)
    return { status: 400, body: errorBody(repliesOrError.message), headers: JSON_HEADERS };
  const [firstReply = null] = repliesOrError;
  const status = requestKind === "single" && firstReply instanceof Error ? 400 : 200;
  // Transaction responses are always JSON, as on Upstash.
  if (resp2 && requestKind !== "transaction")
    return { status, body: encodeResp2(repliesOrError), headers: RESP2_HEADERS };
  const replies = repliesOrError.map((reply) => jsonReply(reply, encoding));
  return {
    status,
    body: requestKind === "single" ? (replies[0] ?? "") : `[${replies.join(",")}]`,
    headers: JSON_HEADERS,
  };
};
