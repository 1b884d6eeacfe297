import { env, waitUntil } from "cloudflare:workers";
import { createLocks, LockTimeoutError } from "holdfast";

const locks = createLocks({ env, waitUntil });

interface Env {
  readonly PAYMENTS_URL: string;
}

export default {
  async fetch(request, { PAYMENTS_URL }) {
    const id = new URLPattern({ pathname: "/invoices/:id/pay" }).exec(request.url)?.pathname.groups.id;
    if (request.method !== "POST" || !id) return new Response("not found", { status: 404 });
    try {
      const status = await locks.request(
        `invoice:${id}`,
        // The free plan has 50 subrequests. At most 20 for waiting leaves the rest for the work.
        { waitMs: 5000, maxRequests: 20, signal: request.signal },
        ({ signal }) => pay(`${PAYMENTS_URL}/invoices/${id}`, signal),
      );
      return Response.json({ status });
    } catch (error) {
      if (!(error instanceof LockTimeoutError)) throw error;
      const headers = { "retry-after": "2" };
      return Response.json({ status: "another request is paying it" }, { status: 409, headers });
    }
  },
} satisfies ExportedHandler<Env>;

/** The work, for one request at a time. `signal` aborts if the lock is lost, since somebody else may then pay. */
async function pay(invoice: string, signal: AbortSignal): Promise<string> {
  const state = await fetch(invoice, { signal });
  if (!state.ok) throw new Error(`the payment service answered ${state.status}`);
  const { paid } = (await state.json()) as { paid: boolean };
  if (paid) return "already paid";
  const payment = await fetch(invoice, { method: "POST", headers: { "idempotency-key": invoice }, signal });
  if (!payment.ok) throw new Error(`the payment service answered ${payment.status}`);
  return "paid";
}
