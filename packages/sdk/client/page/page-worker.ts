/** What the worker is to do. */
export interface Order {
  /** When to report for the first time, in milliseconds from now. */
  readonly afterMs: number;
  /** A request to send before each report. It is repeated at this interval, for this long. */
  readonly repeat?: {
    readonly url: string;
    readonly init: RequestInit;
    readonly everyMs: number;
    readonly forMs: number;
  };
}

export interface Report {
  /** By the wall clock. */
  readonly postedAt: number;
  /** With a request: how long after the order it was sent, and the JSON of its response. */
  readonly sentAfterMs?: number;
  readonly body?: Record<string, unknown>;
}

/** Text, so that no bundler has to know of a second file, and no compiler adds helpers that the worker lacks. */
const PROGRAM = `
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
 * The dedicated worker of a page. Browsers do not slow its timers in a hidden tab, and it goes on while a dialog blocks
 * the page.
 */
export class PageWorker {
  /** False until the worker has started, and for good if the page's Content-Security-Policy forbids it. */
  isRunning = false;
  #worker: Worker | undefined;
  readonly #listeners = new Map<number, (report: Report) => void>();
  #lastId = 0;

  constructor() {
    try {
      this.#worker = new Worker(URL.createObjectURL(new Blob([PROGRAM], { type: "text/javascript" })));
      this.#worker.onmessage = ({ data }: MessageEvent<Report & { readonly id: number }>) => {
        this.isRunning = true;
        this.#listeners.get(data.id)?.(data);
      };
    } catch {
      // Some browsers throw for a forbidden worker. In the others it never reports.
    }
  }

  /** Returns a function that cancels the order. It must be called after the last report, too. */
  order(order: Order, onReport: (report: Report) => void): () => void {
    const id = ++this.#lastId;
    this.#listeners.set(id, onReport);
    this.#worker?.postMessage({ id, ...order });
    return () => {
      if (this.#listeners.delete(id)) this.#worker?.postMessage({ id });
    };
  }
}

let worker: PageWorker | undefined;

/** All clients of a page share one worker, which starts when it is first needed. */
export function pageWorker(): PageWorker {
  worker ??= new PageWorker();
  return worker;
}
