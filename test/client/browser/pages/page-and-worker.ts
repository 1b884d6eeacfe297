import { type ClientOptions, createClient, watchWorker } from "../../../../packages/sdk/client/index.ts";

// Runs as both a page and its Web Worker, so a test can make the same calls in each.

const { service = "", key = "" } = Object.fromEntries(new URLSearchParams(location.search));
const connect = (options: Partial<ClientOptions> = {}) =>
  createClient({ url: service, token: key, ...options });

const calls = {
  async lockRepeatedly([name = ""]: string[]): Promise<void> {
    const client = connect();
    for (let i = 0; i < 10; i++) {
      const lease = await client.acquire(name);
      await lease.extend();
      await lease.release();
    }
  },
  async inspect([name = ""]: string[]): Promise<void> {
    await connect().inspect(name);
  },
  /** Resolves once the call is queued. The worker then blocks its thread, so only the page can clean up. */
  waitForAll(names: string[], releasePort?: MessagePort): Promise<void> {
    const options = { ttlMs: 600_000, waitMs: 600_000, metadata: "x".repeat(900) };
    return new Promise((resolve, reject) => {
      const onEvent: ClientOptions["onEvent"] = ({ type }) => {
        if (type !== "contended") return;
        resolve();
        setTimeout(() => {
          for (const end = Date.now() + 30_000; Date.now() < end;);
        });
      };
      connect({ onEvent, ...(releasePort && { releasePort }) })
        .acquireAll(names, options)
        .catch(reject);
    });
  },
};
type Call = keyof typeof calls;

const page = {
  inPage: (call: Call, names: string[]): Promise<void> => calls[call](names),
  inWorker(call: Call, names: string[]): Promise<void> {
    const worker = new Worker(`page-and-worker.js${location.search}`, { type: "module" });
    const port = watchWorker(connect());
    worker.postMessage({ call, names, port }, [port]);
    return new Promise((resolve, reject) => {
      worker.onmessage = ({ data }) => (data === "done" ? resolve() : reject(new Error(data)));
    });
  },
};
export type CallsPage = typeof page;

if ("document" in globalThis) Object.assign(globalThis, { page });
else
  addEventListener("message", ({ data: { call, names, port } }) =>
    calls[call as Call](names, port).then(
      () => postMessage("done"),
      (error) => postMessage(String(error)),
    ),
  );
