/** A value that JSON can represent. */
export type Json = string | number | boolean | null | readonly Json[] | { readonly [key: string]: Json };

/** Whether others can hold the lock at the same time. */
export type LeaseMode = "exclusive" | "shared";

/**
 * The result of `release()`: the lease was held until now (`released`), had already expired (`expired`), or had been
 * force-released or stolen (`lost`).
 */
export type ReleaseOutcome = "released" | "expired" | "lost";
