import { createLocks, LockTimeoutError } from "holdfast";

const { PAYMENTS_URL } = process.env;

// Lambda freezes the process when the handler returns, so the handler waits for background work.
const background: Promise<unknown>[] = [];
const locks = createLocks({ waitUntil: (work) => void background.push(work) });

/** Handles the HTTP API route `POST /invoices/{id}/pay`. */
export async function handler(
  event: { readonly pathParameters: { readonly id: string } },
  context: { getRemainingTimeInMillis(): number },
) {
  const { id } = event.pathParameters;
  // Reject IDs like `042` and `42?x`, which would pay invoice 42 under a different lock name.
  if (!/^(?!0\d+$)[\w-]{1,64}$/.test(id)) return { statusCode: 400, body: "invalid ID" };
  // Leave 3 s for the payment. Set `ttlMs` to the function's timeout (10 s here), so a killed run frees the lock soon.
  const waitMs = Math.min(5000, context.getRemainingTimeInMillis() - 3000);
  try {
    const status = await locks.request(`invoice:${id}`, { ttlMs: 10_000, waitMs }, ({ signal }) =>
      pay(id, signal),
    );
    return { statusCode: 200, body: JSON.stringify({ status }) };
  } catch (error) {
    if (!(error instanceof LockTimeoutError)) throw error;
    return { statusCode: 409, headers: { "retry-after": "2" }, body: "payment in progress" };
  } finally {
    // During an outage, cleanup continues until the lease expires. Don't delay the response that long.
    await Promise.race([
      Promise.all(background.splice(0)),
      new Promise((resolve) => setTimeout(resolve, 1000)),
    ]);
  }
}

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
