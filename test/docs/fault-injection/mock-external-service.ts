import { sleep } from "../../support/virtual-time/sleep.ts";

export const PROVIDER_URL = "https://provider.test";
export const PROVIDER_ERROR_MESSAGE = "the provider has broken down";

/**
 * A mock external service for a recipe's side effects. Like a real service, it finishes requests even if the client
 * disconnects.
 */
export class Provider {
  workMs = 1000;
  /** The fault to inject into the next matching request. */
  fault: "throw" | "refuse-work" | "refuse-any" | undefined;
  afterWork = () => {};
  /** How many times the side effect happened. */
  done = 0;
  peakConcurrency = 0;
  #activeCount = 0;
  readonly #paidUrls = new Set<string>();

  fetch(url: string, { method = "GET", signal }: RequestInit = {}): Promise<Response> {
    return new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      signal?.addEventListener("abort", () => reject(signal.reason));
      this.#respond(url, method !== "GET" || url.endsWith("/work")).then(resolve, reject);
    });
  }

  async #respond(url: string, isWork: boolean): Promise<Response> {
    await sleep(10);
    const { fault } = this;
    if (fault && (isWork || fault === "refuse-any")) {
      this.fault = undefined;
      if (fault === "throw") throw new TypeError(PROVIDER_ERROR_MESSAGE);
      return Response.json({ error: "temporarily_unavailable" }, { status: 503 });
    }
    if (!isWork) return Response.json({ paid: this.#paidUrls.has(url) });
    this.peakConcurrency = Math.max(this.peakConcurrency, ++this.#activeCount);
    await sleep(this.workMs);
    this.#activeCount--;
    this.done++;
    this.#paidUrls.add(url);
    this.afterWork();
    return Response.json({ access_token: "access", refresh_token: "refresh", expires_in: 3600 });
  }
}

/** The user's operation, for recipes that check the response themselves. */
export const callProvider = () => fetch(`${PROVIDER_URL}/work`);

/** The user's operation, which throws on failure. */
export async function work(): Promise<void> {
  const { ok, status } = await callProvider();
  if (!ok) throw new Error(`the provider answered ${status}`);
}

/** The user's operation as a Lambda handler. */
export const workWithStatusCode = async () => ({
  statusCode: (await callProvider()).status,
  message: "its own field",
});
