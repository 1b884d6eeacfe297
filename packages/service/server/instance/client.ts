import { createStatusFinder, type FindStatus, isQueued } from "@holdfast/sdk/internal";
import { Redis, type Requester, type UpstashRequest } from "@upstash/redis/cloudflare";
import { describeErrorPage, describeFetchError } from "../outbound.ts";
import { type Command, DatabaseUnavailable, TIMEOUT_MS } from "./database.ts";

export type CommandReply = { readonly result?: unknown; readonly error?: string };

export interface Address {
  readonly url: string | undefined;
  readonly token: string | undefined;
}

/** The client for everything except locks. It returns replies as raw strings. */
export class RedisClient extends Redis {
  readonly address: Address;

  /** @param requester - Replaces the client's transport. */
  constructor({ url, token }: Address, requester?: Requester) {
    super({
      url,
      token,
      retry: { retries: 1 },
      automaticDeserialization: false,
      responseEncoding: false,
      enableAutoPipelining: false,
      enableTelemetry: false,
    });
    this.address = { url, token };
    if (requester) this.client = requester;
    else wrapRequests(this.client, this.address);
  }

  async sendAll(commands: readonly Command[]): Promise<CommandReply[]> {
    const replies: unknown = await this.client.request({ path: ["pipeline"], body: commands });
    if (!Array.isArray(replies)) throw new TypeError("The database reply is not an array.");
    return replies;
  }
}

/** Every request passes through here, including batches, so call sites needn't handle differences between servers. */
function wrapRequests(client: Requester, address: Address): void {
  const send = client.request.bind(client);
  const { url = "", token = "" } = address;
  const findStatus = createStatusFinder({ fetch: (input, init) => fetch(input, init), url, token });
  client.request = async <Result>(request: UpstashRequest) => {
    const body = toStrings(request.body);
    const response = await send<Result>({ ...request, body }).catch(async (error: Error) => {
      throw await explainFailure(error, address, body, findStatus);
    });
    // None of the service's values is this word, so the real reply was lost.
    if ([response].flat().some(isQueued)) throw new DatabaseUnavailable("the reply was QUEUED");
    return response;
  };
}

/** Some servers parse JSON numbers as floats, and then pass a large integer to Redis as `6.048e+08`. */
function toStrings(part: unknown): unknown {
  if (Array.isArray(part)) return part.map(toStrings);
  return typeof part === "number" ? String(part) : part;
}

/**
 * Converts a failed database request to a `Problem`, unless it's the server's own error, which `databaseProblem`
 * classifies. This happens here because redacting the error message requires knowing what was sent.
 */
async function explainFailure(
  error: Error,
  { url = "", token }: Address,
  body: unknown,
  findStatus: FindStatus,
): Promise<Error> {
  // These errors quote the response body.
  if (error.name === "UpstashJSONParseError" || error.name === "SyntaxError")
    return new DatabaseUnavailable(describeErrorPage(error.message));
  if (error.name !== "UpstashError")
    return new DatabaseUnavailable(describeFetchError(error, url, token, JSON.stringify(body)));
  const [line = ""] = error.message.split(", command was: ", 1);
  const status = await findStatus(line, AbortSignal.timeout(TIMEOUT_MS));
  return status && status >= 500 ? new DatabaseUnavailable(`HTTP ${status}`) : error;
}
