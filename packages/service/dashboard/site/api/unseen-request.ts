import { type Api, ApiError } from "./client.ts";

const WITHDRAW_RETRY_MS = 3000;

/** A request that may have created a key or lease which the user hasn't seen. It's withdrawn if the page closes. */
export interface UnseenRequest {
  /** Call this when the result is shown. */
  keep(): void;
  /** Undoes the request unless its result was shown. Retries until the service responds. Resolves to any rejection. */
  withdraw(): Promise<ApiError | undefined>;
}

/** Takes the ID, path, and body of the request that undoes it. */
export function trackUnseenRequest(api: Api, requestId: string, path: string, body?: object): UnseenRequest {
  let isSettled = false;
  let rejection: ApiError | undefined;
  const keep = () => {
    isSettled = true;
    removeEventListener("pagehide", withdraw);
  };
  async function withdraw(): Promise<ApiError | undefined> {
    while (!isSettled && !rejection)
      await api.send(requestId, "POST", path, body).then(keep, async (error) => {
        if (error instanceof ApiError && error.isRejection) rejection = error;
        else await new Promise((resolve) => setTimeout(resolve, WITHDRAW_RETRY_MS));
      });
    keep();
    return rejection;
  }
  addEventListener("pagehide", withdraw);
  return { keep, withdraw };
}
