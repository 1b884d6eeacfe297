import { isResponse } from "../../../runs/results/classify-response.ts";
import { asRedirectOr404 } from "../../../runs/results/thrown-redirect-or-404.ts";
import type { IncomingRequest } from "./incoming-request.ts";

/** QStash follows these, and would take the next page's 200 for the run's success. */
const REDIRECT_STATUSES: readonly unknown[] = [301, 302, 303, 307, 308];

/**
 * Settles as the handler did, but replaces a redirect with a 500, so that QStash retries the message.
 *
 * @returns undefined if the handler didn't respond.
 */
export async function chooseResponse(
  handlerPromise: Promise<unknown> | undefined,
  { readResponse, replaceResponse }: IncomingRequest,
  createFailure: () => Response,
): Promise<Response | undefined> {
  if (!handlerPromise) return undefined;
  try {
    const result = await handlerPromise;
    if (![result, readResponse?.()].some(isRedirect)) return isResponse(result) ? result : undefined;
  } catch (error) {
    if (!REDIRECT_STATUSES.includes(thrownStatus(error))) throw error;
  }
  const failure = createFailure();
  replaceResponse?.(failure);
  return failure;
}

/** Hono turns an `HTTPException` into a response. Another error's `status` may be from a request that the handler made. */
function thrownStatus(error: unknown): unknown {
  const { getResponse, status } = Object(error) as { getResponse?: unknown; status?: unknown };
  return typeof getResponse === "function" ? status : asRedirectOr404(error)?.stored.status;
}

function isRedirect(value: unknown): boolean {
  return isResponse(value) && REDIRECT_STATUSES.includes(value.status);
}
