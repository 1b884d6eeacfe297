import { createLocks, LockTimeoutError } from "holdfast";

const { PAYMENTS_URL, PORT = 3000 } = Bun.env;
const locks = createLocks();

const server = Bun.serve({
  port: Number(PORT),
  hostname: "127.0.0.1",
  // Bun closes a silent connection after 10 s by default. A wait and its work may take longer.
  idleTimeout: 60,
  routes: {
    "/invoices/:id/pay": {
      POST: async (request) => {
        const { id } = request.params;
        try {
          const status = await locks.request(
            `invoice:${id}`,
            { waitMs: 5000, signal: request.signal },
            ({ signal }) => pay(id, signal),
          );
          return Response.json({ status });
        } catch (error) {
          if (!(error instanceof LockTimeoutError)) throw error;
          const headers = { "retry-after": "2" };
          return Response.json({ status: "another request is paying it" }, { status: 409, headers });
        }
      },
    },
  },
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

process.once("SIGTERM", async () => {
  const until = AbortSignal.timeout(25_000);
  // Closing the locks aborts running payments, so open requests get nearly all of the time.
  await Promise.race([server.stop(), Bun.sleep(24_000)]);
  await locks.close({ until }).catch(console.error);
  process.exit();
});
