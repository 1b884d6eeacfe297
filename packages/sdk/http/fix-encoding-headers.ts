import { mayBeDecoded, partsToCopy } from "../core/calls/detect-decompressed-body.ts";
import { isResponse } from "../runs/results/classify-response.ts";
import { cloneAndRetain } from "../runs/results/clone-request-or-response.ts";

/**
 * If `fetch` decompressed the response, returns a copy without the headers that no longer apply. An unnecessary copy
 * would be harmful on Deno, which corrects those headers itself, but only on the original response.
 */
export async function fixEncodingHeaders(response: Response, signal: AbortSignal): Promise<Response> {
  if (!isResponse(response) || !mayBeDecoded(response)) return response;
  if (response.bodyUsed || response.body?.locked !== false) return response;
  const { body: clonedBody } = cloneAndRetain(response);
  if (!clonedBody) return response;
  const { body, head } = await partsToCopy(response, clonedBody, signal);
  // Cancel the clone, or it would buffer everything read from the original.
  body.cancel().catch(() => {});
  return head === response ? response : new Response(response.body, head);
}
