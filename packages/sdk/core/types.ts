/** A value that JSON can represent. */
export type Json = string | number | boolean | null | JsonArray | JsonObject;

// These are interfaces because the compiler expands them lazily. A recursive type alias is too deep for Cloudflare's
// serializability check, for example when a Workflow step returns a lease's JSON.
interface JsonArray extends ReadonlyArray<Json> {}
interface JsonObject {
  readonly [key: string]: Json;
}

/** Whether others can hold the lock at the same time. */
export type LeaseMode = "exclusive" | "shared";

/**
 * The result of `release()`: the lease was still held (`released`), had already expired (`expired`), or had been
 * force-released or stolen (`lost`). An expiration that neither the holder's clocks nor the server noticed counts as
 * `released`, because no other client can have taken the lock.
 */
export type ReleaseOutcome = "released" | "expired" | "lost";
