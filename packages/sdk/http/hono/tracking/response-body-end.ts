import { withResolvers } from "../../../runs/promise-with-resolvers.ts";
import { type Bytes, drainBody } from "../../body-streams.ts";

// The end of a response's body shows that the code producing it has finished. A canceled body doesn't show that,
// because Hono's stream callbacks keep running after a cancel. So unwanted bodies are drained instead of canceled.

type Body = ReadableStream<Bytes>;

/** `cancelled`: the work may still be running. `unknown`: other code took the body. */
export type BodyEnd = "ended" | "cancelled" | "unknown";

/** A body has one reader, but both middlewares may wait for its end. */
const bodyEnds = new WeakMap<Body, Promise<BodyEnd>>();

/** Call this before reading a body. The returned function reports the body's end to `discardBody`. */
export function trackBodyEnd(body: Body): (end: BodyEnd) => void {
  const bodyEndResolvers = withResolvers<BodyEnd>();
  bodyEnds.set(body, bodyEndResolvers.promise);
  return bodyEndResolvers.resolve;
}

/** Returns a pass-through stream to read instead, so `discardBody` can tell when the body ends. */
export function withEndTracking(body: Body): Body {
  const reader = body.getReader();
  const reportEnd = trackBodyEnd(body);
  let isCancelled = false;
  return new ReadableStream({
    async pull(controller) {
      const { done, value } = await reader.read().catch((error: unknown) => {
        reportEnd("ended");
        throw error;
      });
      if (isCancelled) return;
      if (!done) return controller.enqueue(value);
      reportEnd("ended");
      controller.close();
    },
    cancel(reason) {
      isCancelled = true;
      reportEnd("cancelled");
      return reader.cancel(reason);
    },
  });
}

export function isBodyInUse({ body, bodyUsed }: Response): boolean {
  return bodyUsed || body?.locked === true;
}

/** Waits for a body to end, draining it unless it's taken. Cancels it when `lostSignal` aborts. Never rejects. */
export async function discardBody(response: Response | undefined, lostSignal: AbortSignal): Promise<BodyEnd> {
  const body = response && findBody(response);
  if (!response || !body) return "ended";
  if (!isBodyInUse(response)) await drainBody(withEndTracking(body).getReader(), lostSignal);
  return bodyEnds.get(body) ?? "unknown";
}

/** @hono/node-server throws for an invalid response, such as a 204 with a body, only when the body is accessed. */
function findBody(response: Response): Body | null {
  try {
    return response.body;
  } catch {
    return null;
  }
}
