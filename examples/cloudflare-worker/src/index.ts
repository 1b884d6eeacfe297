import { env, waitUntil } from "cloudflare:workers";
import { createLocks, LockTimeoutError } from "holdfast";

// If you adapt this Worker:
// - `locks.close()` doesn't cancel waiting calls in a Worker, so pass them a `signal`.
// - `request.signal` doesn't abort in a Worker that runs locally, because it doesn't detect disconnects.
// - The clock stops during a long computation, so the first database requests after it time out immediately, unless you
//   await a `fetch` first. With the default `ttlMs`, a call that waits for the lock still recovers from a computation
//   of up to 30 seconds, provided that any custom `fetch` you give Holdfast honors its abort signal.
// - Before compatibility date 2026-04-21, an aborted `fetch` rejects with a copy of Holdfast's error that has no `code`.
//   To detect a lost lock inside your callback, check `lease.signal.aborted`. If you let the copy propagate,
//   `locks.request` rejects with the original `LockLostError`.
const locks = createLocks({ env, waitUntil });

interface Env {
  readonly PAYMENTS_URL: string;
}

export default {
  async fetch(request, { PAYMENTS_URL }) {
    const id = new URLPattern({ pathname: "/invoices/:id/pay" }).exec(request.url)?.pathname.groups.id;
    if (request.method !== "POST" || !id) return new Response("not found", { status: 404 });
    // Reject IDs like `042` and `42?x`, which would pay invoice 42 under a different lock name.
    if (!/^(?!0\d+$)[\w-]{1,64}$/.test(id)) return Response.json({ status: "invalid ID" }, { status: 400 });
    try {
      const status = await locks.request(
        `invoice:${id}`,
        // The free plan allows 50 subrequests. Spend at most 20 on waiting, and leave the rest for the payment.
        { waitMs: 5000, maxRequests: 20, signal: request.signal },
        ({ signal }) => pay(`${PAYMENTS_URL}/invoices/${id}`, signal),
      );
      return Response.json({ status });
    } catch (error) {
      if (!(error instanceof LockTimeoutError)) throw error;
      const headers = { "retry-after": "2" };
      return Response.json({ status: "payment in progress" }, { status: 409, headers });
    }
  },
} satisfies ExportedHandler<Env>;

/** Runs under the lock. `signal` aborts if the lock is lost, because another request may then start paying. */
async function pay(invoice: string, signal: AbortSignal): Promise<string> {
  const state = await fetch(invoice, { signal });
  if (!state.ok) throw new Error(`the payment service returned ${state.status}`);
  const { paid } = (await state.json()) as { paid: boolean };
  if (paid) return "already paid";
  const payment = await fetch(invoice, { method: "POST", headers: { "idempotency-key": invoice }, signal });
  if (!payment.ok) throw new Error(`the payment service returned ${payment.status}`);
  return "paid";
}
