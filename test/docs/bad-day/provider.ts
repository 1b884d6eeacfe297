export const PROVIDER = "https://provider.test";
export const BREAKDOWN = "the provider has broken down";

export const sleep = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));

/** The service at which a recipe's work takes effect. Like a real one, it finishes a request whose sender has left. */
export class Provider {
  workMs = 1000;
  /** What goes wrong with the next request of that kind. */
  fault: "throw" | "refuse-work" | "refuse-any" | undefined;
  afterWork = () => {};
  /** How often the work has taken effect. */
  done = 0;
  mostAtOnce = 0;
  #running = 0;
  readonly #paid = new Set<string>();

  fetch(url: string, { method = "GET", signal }: RequestInit = {}): Promise<Response> {
    return new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      signal?.addEventListener("abort", () => reject(signal.reason));
      this.#answer(url, method !== "GET" || url.endsWith("/work")).then(resolve, reject);
    });
  }

  async #answer(url: string, isWork: boolean): Promise<Response> {
    await sleep(10);
    const { fault } = this;
    if (fault && (isWork || fault === "refuse-any")) {
      this.fault = undefined;
      if (fault === "throw") throw new TypeError(BREAKDOWN);
      return Response.json({ error: "temporarily_unavailable" }, { status: 503 });
    }
    if (!isWork) return Response.json({ paid: this.#paid.has(url) });
    this.mostAtOnce = Math.max(this.mostAtOnce, ++this.#running);
    await sleep(this.workMs);
    this.#running--;
    this.done++;
    this.#paid.add(url);
    this.afterWork();
    return Response.json({ access_token: "access", refresh_token: "refresh", expires_in: 3600 });
  }
}

/** The reader's work, for a recipe that looks at the response itself. */
export const askProvider = () => fetch(`${PROVIDER}/work`);

/** The reader's work, which throws if it fails. */
export async function work(): Promise<void> {
  const { ok, status } = await askProvider();
  if (!ok) throw new Error(`the provider answered ${status}`);
}

/** The reader's work, as a handler of Lambda. */
export const workWithStatusCode = async () => ({ statusCode: (await askProvider()).status });
