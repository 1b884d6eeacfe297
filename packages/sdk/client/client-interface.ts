import type { Locks } from "../core/index.ts";

/**
 * The `holdfast` lock API, backed by the lock service. It rejects `update` and `transaction`. Any call can also
 * reject with `unauthorized` if the service rejects the token.
 */
export interface Client extends Locks, AsyncDisposable {
  /**
   * Marks this client's leases as lost (`taken`) and releases them, except those that were handed over.
   * Pending waits continue. Rejects with `unavailable` if the service doesn't respond; the leases then expire.
   */
  releaseAll(): Promise<void>;
  /**
   * Releases all leases, leaves all queues, and closes the client. Pending waits and later calls reject with
   * `invalid-argument`, and watched locks become `unknown`. Call it on sign-out, and create a new client for the next
   * user.
   *
   * Running callbacks get time to finish, until the `until` signal aborts. Leases serialized to JSON are left to their
   * adopters. Calling it again has no effect.
   */
  close(options: { readonly until?: AbortSignal | undefined }): Promise<void>;
  /**
   * Without `until`, only callbacks whose results are stored (as with `once`) get time to finish, up to 4 seconds.
   * `await using` calls this overload.
   */
  close(): Promise<void>;
}
