// Every Upstash plan can serve reads from a lagging replica. Each response includes a sync token, and a request sending
// the token back sees data at least as recent as that response. The token from acquiring a lock therefore lets the
// client read the previous holder's writes.

export interface UpstashRequest {
  readonly path?: string[];
  readonly body: readonly unknown[];
  readonly headers?: Record<string, string>;
  readonly signal: AbortSignal;
}

/** Mirrors `Requester` in `@upstash/redis`. */
export interface UpstashRequester {
  readonly readYourWrites?: boolean;
  upstashSyncToken?: string | undefined;
  readonly headers?: Record<string, string>;
  request(request: UpstashRequest): Promise<unknown>;
}

export function sendsSyncToken({ readYourWrites }: UpstashRequester): boolean {
  return readYourWrites !== false;
}

/**
 * Makes the client's next request send the latest sync token. Without this, some client versions send each token one
 * request late, because they copy their headers before adding the token.
 */
export function applySyncToken({ readYourWrites, upstashSyncToken, headers }: UpstashRequester): void {
  if (readYourWrites && upstashSyncToken && headers) headers["upstash-sync-token"] = upstashSyncToken;
}

/** Identifies background requests by their signal, which middleware passes along even if it copies the request. */
export const backgroundSignals: WeakSet<AbortSignal> = /* @__PURE__ */ new WeakSet();

const protectedRequesters: WeakSet<UpstashRequester> = /* @__PURE__ */ new WeakSet();

/**
 * The client keeps the token of whichever response arrives last. This makes it ignore two that would lose its place:
 *
 * - "", which clients since 1.35.1 store when a request is aborted.
 * - The token for a background request, if another arrived in the meantime. Tokens are opaque, so it could be older.
 *
 * Restoring the token afterward would be too late for a read that starts in between, so the assignment is ignored.
 */
export function protectSyncToken(requester: UpstashRequester): void {
  if (protectedRequesters.has(requester)) return;
  protectedRequesters.add(requester);
  let token = requester.upstashSyncToken;
  const send = requester.request;
  const hasMiddleware = Object.hasOwn(requester, "request");
  const pendingRequests = new Set<{ readonly isBackground: boolean; readonly sentToken: typeof token }>();

  const tokenProperty = (isOutdated: () => boolean): PropertyDescriptor => ({
    get: () => token,
    set(newToken?: string) {
      if (newToken !== "" && !isOutdated()) token = newToken;
      // An aborted request has no response after which to apply a token that the app received in the meantime.
      applySyncToken(requester);
    },
  });

  /**
   * `redis.use` binds `request` to the client, so an assignment doesn't reveal its request. If one of the app's is also
   * pending, the assignment may be from that one, and otherwise its response will replace the token.
   */
  function isOutdatedBehindMiddleware(): boolean {
    const requests = [...pendingRequests];
    return (
      requests.every(({ isBackground }) => isBackground) &&
      requests.some(({ sentToken }) => sentToken !== token)
    );
  }

  Reflect.defineProperty(requester, "upstashSyncToken", tokenProperty(isOutdatedBehindMiddleware));
  requester.request = async (request) => {
    const pending = { isBackground: backgroundSignals.has(request.signal), sentToken: token };
    if (pending.isBackground && !hasMiddleware) {
      const upstashSyncToken = tokenProperty(() => pending.sentToken !== token);
      return send.call(Object.create(requester, { upstashSyncToken }), request);
    }
    pendingRequests.add(pending);
    try {
      return await send.call(requester, request);
    } finally {
      pendingRequests.delete(pending);
    }
  };
}
