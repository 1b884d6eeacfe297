import { withResolvers } from "../../../runs/with-resolvers.ts";
import { type Bytes, discardRest } from "../../bodies.ts";

// The work that writes a response has ended when the body has. Cancelling the body would hide that end: the callbacks
// of Hono's streams go on after it. So a body that nobody wants is read to its end, too.

type Body = ReadableStream<Bytes>;

/** `cancelled`: the work may go on. `unknown`: others have taken the body. */
export type BodyEnd = "ended" | "cancelled" | "unknown";

/** A body has one reader, but both middlewares may wait for its end. */
const ends = new WeakMap<Body, Promise<BodyEnd>>();

/** Call this before reading a body. The returned function reports the body's end to `discardBody`. */
export function trackEnd(body: Body): (end: BodyEnd) => void {
  const end = withResolvers<BodyEnd>();
  ends.set(body, end.promise);
  return end.resolve;
}

/** Returns the same body, to be read in its place. `discardBody` then knows of its end. */
export function watchEnd(body: Body): Body {
  const reader = body.getReader();
  const reportEnd = trackEnd(body);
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

/** Whether a body has a reader, or has been read or cancelled. */
export function isTaken({ body, bodyUsed }: Response): boolean {
  return bodyUsed || body?.locked === true;
}

/** Waits for the end of a body, and reads it unless it is taken. Cancels it when `lost` aborts. Never rejects. */
export async function discardBody(response: Response | undefined, lost: AbortSignal): Promise<BodyEnd> {
  const body = response && findBody(response);
  if (!response || !body) return "ended";
  if (!isTaken(response)) await discardRest(watchEnd(body).getReader(), lost);
  return ends.get(body) ?? "unknown";
}

/** @hono/node-server refuses an invalid response, such as a 204 with a body, only when that is read. */
function findBody(response: Response): Body | null {
  try {
    return response.body;
  } catch {
    return null;
  }
}
