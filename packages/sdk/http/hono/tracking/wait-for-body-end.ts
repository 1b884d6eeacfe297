import { withResolvers } from "../../../core/promise-with-resolvers.ts";
import { type Bytes, drainBody } from "../../body-streams.ts";

// The end of a response's body shows that the code producing it has finished. A canceled body doesn't show that,
// because Hono's stream callbacks keep running after a cancel. So unwanted bodies are drained instead of canceled.

type Body = ReadableStream<Bytes>;

/** `cancelled`: the work may still be running. `unknown`: other code took the body. */
export type BodyEndReason = "ended" | "cancelled" | "unknown";

/** A body has one reader, but both middlewares may wait for its end. */
const bodyEndPromises = new WeakMap<Body, Promise<BodyEndReason>>();

/** Call this before reading a body. The returned function reports the body's end to `discardBody`. */
export function trackBodyEnd(body: Body): (endReason: BodyEndReason) => void {
  const bodyEndResolvers = withResolvers<BodyEndReason>();
  bodyEndPromises.set(body, bodyEndResolvers.promise);
  return bodyEndResolvers.resolve;
}

/** Returns a pass-through stream to read instead, so `discardBody` can tell when the body ends. */
export function withEndTracking(body: Body): Body {
  const reader = body.getReader();
  const reportBodyEnd = trackBodyEnd(body);
  let isCancelled = false;
  return new ReadableStream({
    async pull(controller) {
      const { done, value } = await reader.read().catch((error: unknown) => {
        reportBodyEnd("ended");
        throw error;
      });
      if (isCancelled) return;
      if (!done) return controller.enqueue(value);
      reportBodyEnd("ended");
      controller.close();
    },
    cancel(reason) {
      isCancelled = true;
      reportBodyEnd("cancelled");
      return reader.cancel(reason);
    },
  });
}

export function isBodyInUse({ body, bodyUsed }: Response): boolean {
  return bodyUsed || body?.locked === true;
}

/** Waits for a body to end, draining it unless it's taken. Cancels it when `lostSignal` aborts. Never rejects. */
export async function discardBody(
  response: Response | undefined,
  lostSignal: AbortSignal,
): Promise<BodyEndReason> {
  const body = response && findBody(response);
  if (!response || !body) return "ended";
  if (!isBodyInUse(response)) await drainBody(withEndTracking(body).getReader(), lostSignal);
  return bodyEndPromises.get(body) ?? "unknown";
}

/** @hono/node-server throws for an invalid response, such as a 204 with a body, only when the body is accessed. */
function findBody(response: Response): Body | null {
  try {
    return response.body;
  } catch {
    return null;
  }
}
