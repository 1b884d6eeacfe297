import { createLocks, LockTimeoutError } from "holdfast";

const { PAYMENTS_URL, PORT } = Deno.env.toObject();
// An isolate serves many requests: one client for all of them shares one event stream.
const locks = createLocks();

const server = Deno.serve({ port: Number(PORT ?? 8000), hostname: "127.0.0.1" }, async (request) => {
  const id = new URLPattern({ pathname: "/invoices/:id/pay" }).exec(request.url)?.pathname.groups.id;
  if (request.method !== "POST" || !id) return new Response("not found", { status: 404 });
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

// Deno Deploy sends SIGINT and ends the isolate five seconds later.
Deno.addSignalListener("SIGINT", async () => {
  const until = AbortSignal.timeout(4000);
  const ended = server.shutdown(); // accepts no more requests, and waits for the open ones
  await Promise.race([ended, new Promise((resolve) => setTimeout(resolve, 3000))]);
  await locks.close({ until }).catch(console.error); // gives back what is still held, and ends the waits
  await ended;
  Deno.exit();
});
