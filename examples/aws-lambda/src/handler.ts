import { createLocks, LockTimeoutError } from "holdfast";

const { PAYMENTS_URL } = process.env;

// Lambda freezes the process when the handler returns, so the handler waits for background work.
const background: Promise<unknown>[] = [];
const locks = createLocks({ waitUntil: (work) => void background.push(work) });

/** For the route `POST /invoices/{id}/pay` of an HTTP API. */
export async function handler(
  event: { readonly pathParameters: { readonly id: string } },
  context: { getRemainingTimeInMillis(): number },
) {
  const { id } = event.pathParameters;
  // Leaves 3 s for the work. A function that times out is killed: with a short, renewed TTL the name is free soon after.
  const waitMs = Math.min(5000, context.getRemainingTimeInMillis() - 3000);
  try {
    const status = await locks.request(`invoice:${id}`, { ttlMs: 10_000, waitMs }, ({ signal }) =>
      pay(id, signal),
    );
    return { statusCode: 200, body: JSON.stringify({ status }) };
  } catch (error) {
    if (!(error instanceof LockTimeoutError)) throw error;
    return { statusCode: 409, headers: { "retry-after": "2" }, body: "another request is paying it" };
  } finally {
    // In an outage, clean-up goes on until the lease expires. The answer must not wait for that.
    await Promise.race([
      Promise.all(background.splice(0)),
      new Promise((resolve) => setTimeout(resolve, 1000)),
    ]);
  }
}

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
