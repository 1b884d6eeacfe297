import { createLocks, LockTimeoutError } from "holdfast";

const locks = createLocks();

/** Vercel's time limit in seconds: more than the wait and the work together. */
export const maxDuration = 60;

export async function POST(
  request: Request,
  { params }: { readonly params: Promise<{ readonly id: string }> },
) {
  const { id } = await params;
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
}

/** The work, for one request at a time. `signal` aborts if the lock is lost, since somebody else may then pay. */
async function pay(id: string, signal: AbortSignal): Promise<string> {
  const invoice = `${process.env.PAYMENTS_URL}/invoices/${id}`;
  const state = await fetch(invoice, { signal });
  if (!state.ok) throw new Error(`the payment service answered ${state.status}`);
  const { paid } = (await state.json()) as { paid: boolean };
  if (paid) return "already paid";
  const payment = await fetch(invoice, { method: "POST", headers: { "idempotency-key": id }, signal });
  if (!payment.ok) throw new Error(`the payment service answered ${payment.status}`);
  return "paid";
}
