import { Redis, type Requester, type UpstashRequest } from "@upstash/redis/cloudflare";
import { describeErrorPage, describeFetchError } from "../outbound.ts";
import { type Command, DatabaseUnavailable } from "./database.ts";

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
    else explainFailures(this.client, this.address);
  }

  async sendAll(commands: readonly Command[]): Promise<CommandReply[]> {
    const replies: unknown = await this.client.request({ path: ["pipeline"], body: commands });
    if (!Array.isArray(replies)) throw new TypeError("The database reply is not an array.");
    return replies;
  }
}

/**
 * Converts failed database requests to `Problem` errors. This happens here because redacting the error message requires
 * knowing what was sent.
 */
function explainFailures(client: Requester, { url = "", token }: Address): void {
  const send = client.request.bind(client);
  client.request = <Result>(request: UpstashRequest) =>
    send<Result>(request).catch((error: Error) => {
      // The server's own error, which `databaseProblem` classifies.
      if (error.name === "UpstashError") throw error;
      // These errors quote the response body.
      if (error.name === "UpstashJSONParseError" || error.name === "SyntaxError")
        throw new DatabaseUnavailable(describeErrorPage(error.message));
      throw new DatabaseUnavailable(describeFetchError(error, url, token, JSON.stringify(request.body)));
    });
}
