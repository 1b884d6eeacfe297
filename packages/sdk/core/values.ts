/** A value that JSON can represent. */
export type Json = string | number | boolean | null | JsonArray | JsonObject;

// Interfaces, which the compiler expands only when needed. It gives up on the recursion of a plain alias where
// Cloudflare's types check that a value can be serialized, as for a lease's JSON in a Workflow step.
interface JsonArray extends ReadonlyArray<Json> {}
interface JsonObject {
  readonly [key: string]: Json;
}

/** Whether others can hold the lock at the same time. */
export type LeaseMode = "exclusive" | "shared";

/**
 * The result of `release()`: the lease was held until now (`released`), had already expired (`expired`), or had been
 * force-released or stolen (`lost`). An expiry that neither the holder's clocks nor the server have noticed counts as
 * `released`: no other client can have taken the lease's place.
 */
export type ReleaseOutcome = "released" | "expired" | "lost";
