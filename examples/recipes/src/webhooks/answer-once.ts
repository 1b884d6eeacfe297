import type { Once } from "holdfast/once";

/**
 * Runs a webhook handler that returns its own response, and gives duplicates the same response. If the handler throws,
 * or returns a status of 400 or higher, the next delivery runs it again.
 *
 * @param route - Names the work, so that two routes that get the same event both handle it.
 * @example
 * return answerOnce(once, "orders", event, () => updateOrder(event));
 */
export async function answerOnce(
  once: Once,
  route: string,
  { account, id }: { account: string; id: string },
  handler: () => Promise<Response>,
) {
  if (!account || !id) throw new Error("The event has no account or no id.");
  const done = await once(`${route}:${account}:${id}`, handler, { keepForMs: 31 * 86_400_000 });
  // Very large responses aren't stored.
  return done.outcome === "remembered" && done.resultDropped ? new Response("Received.") : done.result;
}
