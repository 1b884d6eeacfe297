import type { Locks } from "../core/index.ts";

/**
 * The locks of `holdfast` over the lock service. Code written for `createLocks` runs unchanged. Every call may
 * also reject with `unauthorized`, if the service refuses the token.
 */
export interface Client extends Locks, AsyncDisposable {
  /**
   * Releases all leases of this client, after marking them as lost (`taken`), except those whose JSON was taken.
   * Waits continue. Rejects with `unavailable` if the service does not answer; the leases then expire.
   */
  releaseAll(): Promise<void>;
  /**
   * Releases everything, leaves all queues and ends the client: waits and later calls reject with `invalid-argument`,
   * and watched locks become `unknown`. Call it when the user signs out, and create a new client for the next user.
   * A running function may first finish until the signal `until` aborts.
   * A lease whose JSON was taken is left to its adopter. Calling it again has no effect.
   */
  close(options: { readonly until?: AbortSignal | undefined }): Promise<void>;
  /** Without `until`, only a function whose result is stored, as of `once`, may finish, within 4 seconds. `await using` does this. */
  close(): Promise<void>;
}
