import { createWorker, POLL_MS, post, sleep, TTL_MS } from "./create-worker.ts";

// A handwritten lock: SET NX and compare-and-delete over `fetch`. Like Holdfast, it releases in the background and
// piggybacks reads on the acquire and writes on the release. It has no queue, renewal, retries, or timeouts.

const OWNER_CHECK = "if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end ";
const RELEASE = `${OWNER_CHECK}return redis.call('DEL', KEYS[1])`;
const WRITE_AND_RELEASE = `${OWNER_CHECK}redis.call('SET', KEYS[2], ARGV[2], unpack(ARGV, 3)) return redis.call('DEL', KEYS[1])`;
const READ_OR_LOCK =
  "local kept = redis.call('GET', KEYS[2]) if kept then return kept end " +
  "return redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) and 1 or 0";

interface RestReply {
  readonly result: string | number | null;
}

export default createWorker((database, waitUntil) => {
  const id = crypto.randomUUID();
  const send = async (...command: unknown[]) => (await post<RestReply>(database, "", command)).result;
  const acquireCommand = (name: string) => ["SET", `lock:${name}`, id, "NX", "PX", TTL_MS];

  async function writeAndRelease(key: string, value: string, ...ttlArgs: unknown[]): Promise<void> {
    const released = await send("EVAL", WRITE_AND_RELEASE, 2, `lock:${key}`, key, id, value, ...ttlArgs);
    if (released !== 1) throw new Error("the lock was lost");
  }

  return {
    async locked(name, fn) {
      while ((await send(...acquireCommand(name))) === null) await sleep(POLL_MS);
      try {
        await fn();
      } finally {
        waitUntil(send("EVAL", RELEASE, 1, `lock:${name}`, id));
      }
    },
    async update(key, change) {
      for (;;) {
        const [acquireReply, readReply] = await post<[RestReply, RestReply]>(database, "/pipeline", [
          acquireCommand(key),
          ["GET", key],
        ]);
        if (acquireReply.result !== null)
          return writeAndRelease(key, await change(readReply.result as string | null), "KEEPTTL");
        await sleep(POLL_MS);
      }
    },
    async once(key, compute) {
      for (;;) {
        const reply = await send("EVAL", READ_OR_LOCK, 2, `lock:${key}`, key, id, TTL_MS);
        if (typeof reply === "string") return reply;
        if (reply === 1) break;
        await sleep(POLL_MS);
      }
      const result = await compute();
      await writeAndRelease(key, result, "PX", TTL_MS);
      return result;
    },
  };
});
