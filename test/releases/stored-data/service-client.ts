import type { LockServiceOptions, lockService } from "../../../packages/service/server/index.ts";
import { TOKEN } from "../../support/fixture.ts";

const OPERATOR_KEY = "operator-key-for-stored-data-tests";
const WEBHOOK_URL = "https://alerts.example.com/holdfast";
export const JWT_ISSUER = {
  issuer: "https://login.example.com",
  audience: "holdfast",
  algorithms: ["HS256"],
  secret: "a-secret-that-only-signs-test-tokens",
  prefixes: ["doc"],
} as const;

// biome-ignore lint/suspicious/noExplicitAny: the bodies differ between builds.
type Reply = Promise<{ status: number; body: any }>;

export interface Service {
  /** Sends a request, as the operator by default, and waits for the service's background work. */
  call(method: string, path: string, body?: object, token?: string): Reply;
  /** Like `call`, as the operator and with an `Idempotency-Key`. */
  callWithId(requestId: string, method: string, path: string, body?: object): Reply;
}

let instanceCount = 0;

/** Starts any build's lock service on a virtual gateway. */
export function startService(
  createApp: typeof lockService,
  url: string,
  options: Partial<LockServiceOptions> = {},
): Service {
  // Instances with identical options would share in-memory state.
  const keyCacheMs = ++instanceCount;
  const app = createApp({ redis: { url, token: TOKEN }, operatorKey: OPERATOR_KEY, keyCacheMs, ...options });
  async function send(method: string, path: string, body: object | undefined, extraHeaders: object): Reply {
    const work: Promise<unknown>[] = [];
    const context = { waitUntil: work.push.bind(work), passThroughOnException() {}, props: {} };
    const headers = {
      authorization: `Bearer ${OPERATOR_KEY}`,
      "content-type": "application/json",
      ...extraHeaders,
    };
    const init = { method, headers, ...(body && { body: JSON.stringify(body) }) };
    const response = await app.request(path, init, {}, context);
    const text = await response.text();
    while (work.length > 0) await Promise.all(work.splice(0));
    return { status: response.status, body: text.startsWith("{") ? JSON.parse(text) : text };
  }
  return {
    call: (method, path, body, token = OPERATOR_KEY) =>
      send(method, path, body, { authorization: `Bearer ${token}` }),
    callWithId: (requestId, method, path, body) => send(method, path, body, { "idempotency-key": requestId }),
  };
}

interface Alert {
  readonly rule: string;
  readonly name: string;
}

export interface Webhook extends Disposable {
  /** The service options that send alerts here. */
  readonly options: Pick<LockServiceOptions, "alerts">;
  readonly opened: readonly Alert[];
  readonly resolved: readonly Alert[];
}

/** Intercepts the alerts that a service sends, until it's disposed. */
export function mockWebhook(): Webhook {
  const gatewayFetch = globalThis.fetch;
  const opened: Alert[] = [];
  const resolved: Alert[] = [];
  const summarize = (alerts: readonly Alert[] = []) => alerts.map(({ rule, name }) => ({ rule, name }));
  globalThis.fetch = async (input, init) => {
    if (String(input) !== WEBHOOK_URL) return gatewayFetch(input, init);
    const message = JSON.parse(String(init?.body));
    opened.push(...summarize((message.data ?? message).alerts));
    resolved.push(...summarize((message.data ?? message).resolved));
    return new Response();
  };
  const webhooks = [{ url: WEBHOOK_URL, secret: "a-secret-that-only-signs-test-alerts" }];
  return {
    options: { alerts: { webhooks, dashboardUrl: "https://locks.example.com" } },
    opened,
    resolved,
    [Symbol.dispose]() {
      globalThis.fetch = gatewayFetch;
    },
  };
}
