// A paid database can serve reads from a lagging replica. Each response includes a sync token, and a request that sends
// the token back sees data at least as recent as that response. The token from acquiring a lock therefore lets the
// client read the previous holder's writes.

export interface SyncTokenRequester {
  readonly readYourWrites?: boolean;
  readonly upstashSyncToken?: string;
  readonly headers?: Record<string, string>;
}

export function sendsSyncToken({ readYourWrites }: SyncTokenRequester): boolean {
  return readYourWrites !== false;
}

/**
 * Makes the client's next request send the latest sync token. Without this, some client versions send each token one
 * request late, because they copy their headers before adding the token.
 */
export function applySyncToken({ readYourWrites, upstashSyncToken, headers }: SyncTokenRequester): void {
  if (readYourWrites && upstashSyncToken && headers) headers["upstash-sync-token"] = upstashSyncToken;
}

/**
 * Keeps the client's latest sync token when a request is aborted. Since 1.35.1, the client makes up a response without
 * headers for that request, and stores its token as "". Restoring the token afterward would be too late for a read that
 * starts in between, so this ignores the assignment.
 */
export function preserveSyncToken(requester: SyncTokenRequester): void {
  let token = requester.upstashSyncToken;
  Reflect.defineProperty(requester, "upstashSyncToken", {
    get: () => token,
    set(newToken?: string) {
      if (newToken !== "") token = newToken;
      // An aborted request has no response after which to apply a token that the app received in the meantime.
      applySyncToken(requester);
    },
  });
}
