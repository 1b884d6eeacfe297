// A paid database can serve reads from a lagging replica. Each response includes a sync token, and a request that sends
// the token back sees data at least as recent as that response. The token from acquiring a lock therefore lets the
// client read the previous holder's writes.

/** The built-in requester's sync token fields. */
export interface SyncingRequester {
  readonly readYourWrites?: boolean;
  readonly upstashSyncToken?: string;
  readonly headers?: Record<string, string>;
}

export function sendsSyncToken({ readYourWrites }: SyncingRequester): boolean {
  return readYourWrites !== false;
}

/**
 * Makes the client's next request send the latest sync token. Some client versions copy their headers before adding the
 * token, which sends it one request late.
 */
export function passOnSyncToken({ readYourWrites, upstashSyncToken, headers }: SyncingRequester): void {
  if (readYourWrites && upstashSyncToken && headers) headers["upstash-sync-token"] = upstashSyncToken;
}
