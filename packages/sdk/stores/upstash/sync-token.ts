// A paid database can answer a read from a replica, which may be behind. Each reply has a sync token, and a
// request that sends it back sees at least the state of that reply. So the reply that grants a lock lets the client's
// next reads see what the holder before it wrote.

/** The members of the client's own requester that keep the token. */
export interface SyncingRequester {
  readonly readYourWrites?: boolean;
  readonly upstashSyncToken?: string;
  readonly headers?: Record<string, string>;
}

/** False for a client that was created with `readYourWrites: false`. */
export function sendsSyncToken({ readYourWrites }: SyncingRequester): boolean {
  return readYourWrites !== false;
}

/**
 * Makes the client's next request send the token of the latest reply. Some versions of the client copy their headers
 * before they put the token in, and so send it one request late.
 */
export function passOnSyncToken({ readYourWrites, upstashSyncToken, headers }: SyncingRequester): void {
  if (readYourWrites && upstashSyncToken && headers) headers["upstash-sync-token"] = upstashSyncToken;
}
