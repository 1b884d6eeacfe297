import type { Store } from "@holdfast/sdk";
import { EXIT, Failure } from "./failures-and-exit-codes.ts";
import { refusePartialScans } from "./refuse-partial-scans.ts";

/** Loads ioredis on demand, since most users don't need it. */
export async function loadIoredis(): Promise<
  Pick<typeof import("ioredis"), "Redis"> & typeof import("@holdfast/sdk/redis/ioredis")
> {
  const [storeModule, ioredis] = await Promise.all([
    import("@holdfast/sdk/redis/ioredis"),
    import("ioredis").catch(() => {
      throw new Failure(EXIT.config, "HOLDFAST_REDIS_URL requires ioredis. Run: npm install ioredis");
    }),
  ]);
  // Before 5.2.5, the class is only available as the default export.
  return { ...storeModule, Redis: ioredis.Redis ?? ioredis.default };
}

/** @throws Failure unless this is a Redis TCP URL. */
export function checkRedisUrl(url: string): void {
  if (!/^rediss?:\/\//.test(url) || !URL.canParse(url))
    throw new Failure(
      EXIT.config,
      "HOLDFAST_REDIS_URL must be a URL that starts with redis:// or rediss://.",
    );
}

/** Timeout for connecting, because a server can accept the connection and never respond. */
const CONNECT_TIMEOUT_MS = 10_000;

export async function tcpStore(
  url: string,
  signal?: AbortSignal,
): Promise<{ store: Store; end: () => void }> {
  checkRedisUrl(url);
  const { Redis, ioredisStore } = await loadIoredis();
  const client = new Redis(url, { connectionName: "holdfast-cli", lazyConnect: true });
  let lastError: NodeJS.ErrnoException | undefined;
  client.on("error", (error) => {
    lastError = error;
  });
  const connectSignal = AbortSignal.any([
    AbortSignal.timeout(CONNECT_TIMEOUT_MS),
    ...(signal ? [signal] : []),
  ]);
  const abortPromise = new Promise((_, reject) =>
    connectSignal.addEventListener("abort", reject, { once: true }),
  );
  try {
    connectSignal.throwIfAborted();
    await Promise.race([client.connect(), abortPromise]);
  } catch {
    client.disconnect();
    signal?.throwIfAborted();
    const authErrorCode = /^(NOAUTH|WRONGPASS|NOPERM) /.exec(lastError?.message ?? "")?.[1];
    if (authErrorCode)
      throw new Failure(
        EXIT.unauthorized,
        `HOLDFAST_REDIS_URL: check the username and password (${authErrorCode}).`,
      );
    const codeSuffix = lastError?.code ? ` (${lastError.code})` : "";
    throw new Failure(
      EXIT.unavailable,
      `the Redis server at HOLDFAST_REDIS_URL cannot be reached${codeSuffix}.`,
    );
  }
  return { store: refusePartialScans(ioredisStore(client), client), end: () => client.disconnect() };
}
