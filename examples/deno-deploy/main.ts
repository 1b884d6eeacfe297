import { createLocks, LockTimeoutError } from "holdfast";

const { PAYMENTS_URL, PORT } = Deno.env.toObject();
// An isolate serves many requests. Sharing a client lets them share one event stream.
const locks = createLocks();

const server = Deno.serve({ port: Number(PORT ?? 8000), hostname: "127.0.0.1" }, async (request) => {
  const id = new URLPattern({ pathname: "/invoices/:id/pay" }).exec(request.url)?.pathname.groups.id;
  if (request.method !== "POST" || !id) return new Response("not found", { status: 404 });
  // Reject IDs like `042` and `42?x`, which would pay invoice 42 under a different lock name.
  if (!/^(?!0\d+$)[\w-]{1,64}$/.test(id)) return Response.json({ status: "invalid ID" }, { status: 400 });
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
    return Response.json({ status: "payment in progress" }, { status: 409, headers });
  }
});

/** Runs under the lock. `signal` aborts if the lock is lost, because another request may then start paying. */
async function pay(id: string, signal: AbortSignal): Promise<string> {
  const invoice = `${PAYMENTS_URL}/invoices/${id}`;
  const state = await fetch(invoice, { signal });
  if (!state.ok) throw new Error(`the payment service returned ${state.status}`);
  const { paid } = (await state.json()) as { paid: boolean };
  if (paid) return "already paid";
  const payment = await fetch(invoice, { method: "POST", headers: { "idempotency-key": id }, signal });
  if (!payment.ok) throw new Error(`the payment service returned ${payment.status}`);
  return "paid";
}

// Deno Deploy sends SIGINT and terminates the isolate five seconds later.
Deno.addSignalListener("SIGINT", async () => {
  const until = AbortSignal.timeout(4000);
  const ended = server.shutdown(); // Stops accepting requests and waits for running handlers.
  await Promise.race([ended, new Promise((resolve) => setTimeout(resolve, 3000))]);
  await locks.close({ until }).catch(console.error); // Releases remaining locks and cancels waits.
  await ended;
  Deno.exit();
});
