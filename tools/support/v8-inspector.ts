import { once } from "node:events";

const TIMEOUT_MS = 5000;
/** An idle isolate doesn't respond to its inspector, so periodic requests keep it awake. */
const WAKE_INTERVAL_MS = 50;

/** In bytes. */
interface HeapUsage {
  readonly usedSize: number;
  /** The contents of array buffers, which are outside the heap. */
  readonly backingStorageSize: number;
}

/** Returns the WebSocket URL of the inspector on `port`. */
export async function getInspectorUrl(port: number): Promise<string | undefined> {
  const targets = (await (await fetch(`http://127.0.0.1:${port}/json`)).json()) as {
    webSocketDebuggerUrl: string;
  }[];
  return targets[0]?.webSocketDebuggerUrl;
}

/**
 * Returns the memory that an isolate uses after garbage collection. Rejects if its inspector doesn't respond.
 *
 * @param servedUrl - Any URL the isolate serves.
 */
export async function heapUsage(inspector: string, servedUrl: string): Promise<HeapUsage> {
  const wake = () => fetch(servedUrl).then((response) => response.text());
  const wakeTimer = setInterval(() => void wake().catch(() => {}), WAKE_INTERVAL_MS);
  try {
    return await heapAfterCollection(inspector);
  } finally {
    clearInterval(wakeTimer);
  }
}

async function heapAfterCollection(url: string): Promise<HeapUsage> {
  const socket = new WebSocket(url);
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  let lastId = 0;
  const call = async (method: string): Promise<HeapUsage> => {
    const id = ++lastId;
    socket.send(JSON.stringify({ id, method }));
    // The inspector also sends events.
    for (;;) {
      const [message] = (await once(socket, "message", { signal })) as [MessageEvent<string>];
      const response = JSON.parse(message.data);
      if (response.id === id) return response.result;
    }
  };
  try {
    await once(socket, "open", { signal });
    await call("HeapProfiler.collectGarbage");
    await call("HeapProfiler.collectGarbage");
    return await call("Runtime.getHeapUsage");
  } finally {
    socket.close();
  }
}
