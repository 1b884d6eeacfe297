import { invalid } from "../core/errors.ts";
import type { Clock } from "../core/index.ts";
import type { Client } from "./client-interface.ts";
import { clientInternals, type WorkerUnloadHandler } from "./client-internals.ts";
import type { OpenAttempt, OpenAttemptListener } from "./open-attempt-tracker.ts";
import type { PagehidePause } from "./page/pause-after-pagehide.ts";

type MessageFromWorker =
  /** The worker holds this Web Lock for as long as it runs. */
  | { readonly watch: string }
  /** If `open` is set, the attempt has (or may soon have) a lease or queue entry. Otherwise, it has neither. */
  | { readonly key: string; readonly open: OpenAttempt | undefined }
  /** The client was closed and has released everything. */
  | { readonly end: true };

interface MessageToWorker {
  /** The page received `pagehide`, so release everything. */
  readonly lost?: true;
  /** True until another message reports that the page is back. */
  readonly isLeft?: boolean;
}

function checkWebLocks(feature: string): void {
  if (typeof navigator !== "object" || !navigator.locks)
    throw invalid(`${feature} needs navigator.locks, which is only available in secure contexts (HTTPS).`);
}

interface PageReporter {
  /** Resolves once the page can detect worker termination. Requests must wait for this. */
  readonly ready: Promise<void>;
  readonly report: OpenAttemptListener;
  end(): void;
}

/**
 * Runs in the worker and reports its attempts to the page before each request. Also holds a Web Lock so the page can
 * detect when the worker terminates. Termination fires no event, but the browser always releases that Web Lock.
 */
export function createPageReporter(
  port: MessagePort,
  clock: Clock,
  pagehidePause: PagehidePause,
  onLost: () => void,
): PageReporter {
  checkWebLocks("releasePort");
  const post = (message: MessageFromWorker) => port.postMessage(message);
  // Use a random name so other same-origin code can't acquire it.
  const webLockName = `holdfast:${[...clock.randomBytes(16)].join(".")}`;
  let releaseWebLock = () => {};
  const reporterEndPromise = new Promise<void>((resolve) => {
    releaseWebLock = resolve;
  });
  port.onmessage = ({ data }: MessageEvent<MessageToWorker>) => {
    if (data?.isLeft) pagehidePause.begin();
    else pagehidePause.end();
    if (data?.lost) onLost();
  };
  const ready = new Promise<void>((resolve, reject) => {
    navigator.locks
      .request(webLockName, () => {
        post({ watch: webLockName });
        resolve();
        return reporterEndPromise;
      })
      .catch(reject);
  });
  ready.catch(() => {});
  return {
    ready,
    report: (key, open) => post({ key, open }),
    end() {
      post({ end: true });
      releaseWebLock();
    },
  };
}

/**
 * Releases a dedicated worker's locks when it ends, even through `terminate()`, which fires no event in the worker.
 * Pass the returned port to the worker's client as `releasePort`. Each worker needs its own port.
 *
 * Watching continues until the worker's client is closed. `client` is the page's client and needs permission to release
 * the worker's locks, and both must act for the same user. Leaving the page also releases the worker's leases, but if the
 * back/forward cache freezes the worker first, they may expire instead. Shared workers and service workers outlive pages
 * and can't be watched, so give them short leases.
 *
 * @throws HoldfastError `invalid-argument` without `navigator.locks`, which requires a secure context (HTTPS).
 * @example
 * ```ts
 * const worker = new Worker("worker.js", { type: "module" });
 * const locks = watchWorker(client);
 * worker.postMessage({ locks }, [locks]);
 * // In the worker: createClient({ url, getToken, releasePort: message.data.locks })
 * ```
 */
export function watchWorker(client: Client): MessagePort {
  const internals = clientInternals.get(client);
  if (!internals) throw invalid("watchWorker needs a client created by createClient.");
  checkWebLocks("watchWorker");
  const { port1, port2 } = new MessageChannel();
  const openAttempts = new Map<string, OpenAttempt>();
  let hasWorkerEnded = false;

  const post = (message: MessageToWorker) => port1.postMessage(message);
  const onShow = () => post({ isLeft: false });
  const onPageUnload: WorkerUnloadHandler = ({ persisted, isLeft }) => {
    post({ lost: true, isLeft });
    // Listen for `pageshow` directly, because the page's client may close before the page is restored.
    if (isLeft) addEventListener("pageshow", onShow, { once: true });
    // Return the worker's attempts so the page can release them. If the page is only being frozen, return none. The
    // worker may resume along with the page, so the worker itself must invalidate and release its leases.
    return persisted ? [] : [...openAttempts.values()];
  };
  /**
   * Entries stay in `open` until the release request finishes, so the page can still release them if it unloads in the
   * meantime.
   */
  const releaseAll = async () => {
    const attemptsToRelease = [...openAttempts];
    await internals.send(attemptsToRelease.map(([, attempt]) => attempt)).catch(() => {});
    for (const [key, attempt] of attemptsToRelease)
      if (openAttempts.get(key) === attempt) openAttempts.delete(key);
    if (openAttempts.size === 0) internals.removeWorker(onPageUnload);
  };
  port1.onmessage = ({ data }: MessageEvent<MessageFromWorker>) => {
    internals.prefetchToken();
    if ("watch" in data)
      void navigator.locks.request(data.watch, () => {
        hasWorkerEnded = true;
        void releaseAll();
      });
    if ("end" in data) {
      internals.removeWorker(onPageUnload);
      port1.close();
    }
    if (!("key" in data)) return;
    if (data.open) openAttempts.set(data.key, data.open);
    else openAttempts.delete(data.key);
    // A report can arrive after the worker has terminated, so release that attempt too.
    if (hasWorkerEnded && data.open) void releaseAll();
  };
  internals.workers.add(onPageUnload);
  return port2;
}
