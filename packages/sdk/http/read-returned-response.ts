import { cloneAndRetain } from "../runs/results/clone-request-or-response.ts";
import { wasDecodedByFetch } from "../runs/results/read-response.ts";
import { isStreamingResponse } from "./body-streams.ts";
import { watchForPartialBody } from "./detect-partial-body.ts";
import { readResponse, type StorageOptions, type StoredResponse } from "./stored-response.ts";

/**
 * Reads a clone of a response, so that the client can get the original at any time.
 *
 * @throws If the body fails, has already been read, or may have been cut short by a disconnect.
 */
export async function readReturnedResponse(
  response: Response,
  options: StorageOptions,
  requestSignal: AbortSignal,
): Promise<StoredResponse> {
  const { status } = response;
  const headers = new Headers(response.headers);
  // On a `fetch` response, this describes the upstream transfer.
  if (response.url !== "") headers.delete("transfer-encoding");
  if (wasDecodedByFetch(response)) headers.delete("content-encoding");
  // Check before cloning, or the clone would buffer the whole stream.
  if (isStreamingResponse({ headers })) return { status, notKept: "streamed" };
  const mayBePartial = watchForPartialBody(response, requestSignal);
  const { body } = cloneAndRetain(response);
  const storedResponse = await readResponse({ status, headers, body }, options);
  if (body && (await mayBePartial()))
    throw new Error("the client disconnected while the body was being written.");
  return storedResponse;
}
