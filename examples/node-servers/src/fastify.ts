import { setTimeout as sleep } from "node:timers/promises";
import { fastify } from "fastify";
import { createLocks, LockTimeoutError } from "holdfast";
import { ioredisStore } from "holdfast/redis/ioredis";
import { Redis } from "ioredis";

const { REDIS_URL = "redis://127.0.0.1:6379", HOLDFAST_NAMESPACE, PAYMENTS_URL, PORT = 3000 } = process.env;
const redis = new Redis(REDIS_URL);
redis.on("error", console.error);
const locks = createLocks({ store: ioredisStore(redis), namespace: HOLDFAST_NAMESPACE || "holdfast" });
const app = fastify({ logger: { level: "error" } });

app.post<{ Params: { id: string } }>("/invoices/:id/pay", async (request, reply) => {
  const { id } = request.params;
  // Fastify's `request.signal` will not do, since it aborts as soon as a body has been read.
  const gone = new AbortController();
  reply.raw.once("close", () => gone.abort()); // a caller that disconnects leaves the queue
  try {
    return await locks.request(
      `invoice:${id}`,
      { waitMs: 5000, signal: gone.signal },
      async ({ signal }) => ({ status: await pay(id, signal) }),
    );
  } catch (error) {
    if (!(error instanceof LockTimeoutError)) throw error;
    return reply.code(409).header("retry-after", "2").send({ status: "another request is paying it" });
  }
});

/** The work, for one request at a time. `signal` aborts if the lock is lost, since somebody else may then pay. */
async function pay(id: string, signal: AbortSignal): Promise<string> {
  const invoice = `${PAYMENTS_URL}/invoices/${id}`;
  const state = await fetch(invoice, { signal });
  if (!state.ok) throw new Error(`the payment service answered ${state.status}`);
  const { paid } = (await state.json()) as { paid: boolean };
  if (paid) return "already paid";
  const payment = await fetch(invoice, { method: "POST", headers: { "idempotency-key": id }, signal });
  if (!payment.ok) throw new Error(`the payment service answered ${payment.status}`);
  return "paid";
}

await app.listen({ port: Number(PORT), host: "127.0.0.1" });
process.once("SIGTERM", async () => {
  const until = AbortSignal.timeout(25_000);
  // Closing the locks aborts running payments, so open requests get nearly all of the time.
  await Promise.race([app.close(), sleep(24_000)]);
  await locks.close({ until }).catch(console.error);
  process.exit();
});
