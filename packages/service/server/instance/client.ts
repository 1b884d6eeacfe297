import { Redis, type Requester } from "@upstash/redis/cloudflare";
import type { Command } from "./database.ts";

/** A command's result, or the server's error line. */
export type CommandReply = { readonly result?: unknown; readonly error?: string };

export interface Address {
  readonly url: string | undefined;
  readonly token: string | undefined;
}

/** A client for everything but locks. It returns replies as text, as Redis sent them. */
export class RedisClient extends Redis {
  readonly address: Address;

  /** @param requester - Replaces the client's own requests. */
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
  }

  /** Sends the commands in one request. */
  async sendAll(commands: readonly Command[]): Promise<CommandReply[]> {
    const replies: unknown = await this.client.request({ path: ["pipeline"], body: commands });
    if (!Array.isArray(replies)) throw new TypeError("The reply is not a list.");
    return replies;
  }
}
