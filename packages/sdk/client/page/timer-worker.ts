export interface WorkerTask {
  /** Delay before the first report. */
  readonly afterMs: number;
  /** A request to send before each report, repeated every `everyMs` for `forMs`. */
  readonly repeat?: {
    readonly url: string;
    readonly init: RequestInit;
    readonly everyMs: number;
    readonly forMs: number;
  };
}

export interface WorkerReport {
  /** Wall-clock time. */
  readonly postedAt: number;
  /**
   * The time between the worker receiving the order and sending the request. This field and `body` (the JSON response)
   * are only set for orders with `repeat`.
   */
  readonly sentAfterMs?: number;
  readonly body?: Record<string, unknown>;
}

/**
 * The worker's source is a string so that bundlers don't need a second file, and so that compilers can't insert calls
 * to helpers that don't exist in the worker.
 */
const WORKER_SOURCE = `
const timers = new Map();
const report = (fields) => postMessage({ postedAt: Date.now(), ...fields });
onmessage = ({ data: { id, afterMs, repeat } }) => {
  const orderedAt = performance.now();
  const run = () => {
    timers.delete(id);
    if (!repeat) return report({ id });
    const sentAfterMs = performance.now() - orderedAt;
    if (sentAfterMs > repeat.forMs) return;
    timers.set(id, setTimeout(run, repeat.everyMs));
    fetch(repeat.url, repeat.init)
      .then((response) => response.json())
      .then((body) => report({ id, sentAfterMs, body }), () => {});
  };
  clearTimeout(timers.get(id));
  timers.delete(id);
  if (afterMs !== undefined) timers.set(id, setTimeout(run, afterMs));
};
report({});`;

/**
 * The page's dedicated worker. Its timers aren't throttled in hidden tabs, and it keeps running while a dialog blocks
 * the page.
 */
export class PageWorker {
  /** False until the worker starts. Stays false if the page's Content-Security-Policy blocks it. */
  isRunning = false;
  #worker: Worker | undefined;
  readonly #listeners = new Map<number, (report: WorkerReport) => void>();
  #lastId = 0;

  constructor() {
    try {
      this.#worker = new Worker(URL.createObjectURL(new Blob([WORKER_SOURCE], { type: "text/javascript" })));
      this.#worker.onmessage = ({ data }: MessageEvent<WorkerReport & { readonly id: number }>) => {
        this.isRunning = true;
        this.#listeners.get(data.id)?.(data);
      };
    } catch {
      // If the worker is blocked, some browsers throw here. In other browsers, the worker just never sends a report.
    }
  }

  /** Returns a cancel function, which must be called even after the last report. */
  schedule(task: WorkerTask, onReport: (report: WorkerReport) => void): () => void {
    const id = ++this.#lastId;
    this.#listeners.set(id, onReport);
    this.#worker?.postMessage({ id, ...task });
    return () => {
      if (this.#listeners.delete(id)) this.#worker?.postMessage({ id });
    };
  }
}

let worker: PageWorker | undefined;

export function pageWorker(): PageWorker {
  worker ??= new PageWorker();
  return worker;
}
