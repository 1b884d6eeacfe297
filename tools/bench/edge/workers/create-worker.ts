// Shared code for the benchmark Workers. Each library has its own entry point, so only its own code is measured.

export interface Database {
  readonly url: string;
  readonly token: string;
}

export type WaitUntil = (promise: Promise<unknown>) => void;

/** The three lock use cases. Each waits indefinitely. */
export interface Library {
  locked(name: string, fn: () => Promise<void>): Promise<unknown>;
  update(key: string, change: (value: string | null) => string | Promise<string>): Promise<unknown>;
  once(key: string, compute: () => Promise<string>): Promise<string>;
}

export const TTL_MS = 30_000;
/** The interval for libraries that poll. */
export const POLL_MS = 20;

/** `ping` sends one database request without locking. `idle` sends none. */
export type Operation = keyof Library | "ping" | "idle";

/** Timestamps from the Worker's wall clock. */
export interface Timing {
  readonly startedAt: number;
  readonly answeredAt: number;
  /** When the `once` callback returned, if this call ran it. */
  readonly computedAt?: number;
  /** The number of pending `waitUntil` promises across all requests. */
  readonly inBackground: number;
}

export const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

/** Sends one or more commands in a single REST request. */
export async function post<T>({ url, token }: Database, path: string, body: unknown): Promise<T> {
  const headers = { authorization: `Bearer ${token}` };
  const response = await fetch(`${url}${path}`, { method: "POST", headers, body: JSON.stringify(body) });
  if (!response.ok) throw new Error(`the database answered ${response.status}`);
  return (await response.json()) as T;
}

/** Responds to `/<use>?name=…&workMs=…` with its {@link Timing}. Each request creates its own client. */
export function createWorker(connect: (database: Database, waitUntil: WaitUntil) => Library) {
  let inBackground = 0;
  return {
    async fetch(request: Request, database: Database, ctx: { waitUntil: WaitUntil }): Promise<Response> {
      const { pathname, searchParams } = new URL(request.url);
      const name = searchParams.get("name") ?? "";
      const workMs = Number(searchParams.get("workMs"));
      const library = () =>
        connect(database, (promise) => {
          inBackground++;
          ctx.waitUntil(promise.finally(() => inBackground--));
        });
      let computedAt: number | undefined;
      const work = async () => {
        if (workMs > 0) await sleep(workMs);
      };
      const compute = async () => {
        await work();
        computedAt = Date.now();
        return "result";
      };
      const operations: Record<Operation, () => Promise<unknown>> = {
        idle: async () => {},
        ping: () => post(database, "", ["PING"]),
        locked: () => library().locked(name, async () => {}),
        update: () => library().update(name, (value) => work().then(() => String(Number(value) + 1))),
        async once() {
          if ((await library().once(name, compute)) !== "result") throw new Error("once has lost its result");
        },
      };
      const startedAt = Date.now();
      await operations[pathname.slice(1) as Operation]();
      return Response.json({ startedAt, answeredAt: Date.now(), computedAt, inBackground });
    },
  };
}

interface Variables extends Database {
  /** A key for the lock service. */
  readonly apiKey: string;
}

/** `/call?name=…` invokes `call`, which resolves to whether it did its work. `/idle` responds without invoking it. */
export function createSingleCallWorker(
  call: (name: string, env: Variables, ctx: { waitUntil: WaitUntil }) => Promise<boolean>,
) {
  return {
    async fetch(request: Request, env: Variables, ctx: { waitUntil: WaitUntil }): Promise<Response> {
      const { pathname, searchParams } = new URL(request.url);
      const name = searchParams.get("name") ?? "";
      if (pathname === "/call" && !(await call(name, env, ctx))) throw new Error("the call was skipped");
      return Response.json({});
    },
  };
}
