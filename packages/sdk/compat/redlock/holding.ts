import { abortWith, guardSignal } from "../../core/abort.ts";
import type { Locks } from "../../core/create-locks.ts";
import { beginWork } from "../../core/lease/begin-work.ts";
import { keepAlive, leave } from "../../core/lease/held-lease.ts";
import type { Lease } from "../../core/lease/lease.ts";
import type { LockSource } from "../shared.ts";

/** A client as passed to the constructor. */
export type Client = LockSource<Locks>;

/** One server's answer. Exported only as a type of the original; `ExecutionStats` has the answers of all servers. */
export type ClientExecutionResult =
  | { readonly client: Client; readonly vote: "for"; readonly value: number }
  | { readonly client: Client; readonly vote: "against"; readonly error: Error };

/** The servers' votes, once all have voted. */
export interface ExecutionStats {
  readonly membershipSize: number;
  readonly quorumSize: number;
  readonly votesFor: Set<Client>;
  readonly votesAgainst: Map<Client, Error>;
}

/** Aborts when the lock is lost. `error` and `reason` are the cause. */
export type RedlockAbortSignal = AbortSignal & { error?: Error };

/**
 * The leases of one lock, by the server that granted them. A server holds the lock while all of its leases last, and the
 * lock is held while a majority of servers hold it.
 */
export class Holding {
  readonly #leases = new Map<Client, readonly Lease[]>();
  readonly #quorum: number;
  readonly #lost = new AbortController();
  /** Aborts with the reason of the lease whose loss ended the majority. */
  readonly signal: RedlockAbortSignal = this.#lost.signal;
  #closed = false;

  constructor(quorum: number) {
    this.#quorum = quorum;
    // A long computation keeps timers from firing, so check the expiry whenever the signal is read.
    guardSignal(this.signal, () => void this.expiresAt());
  }

  /** Keeps a Node process alive until the returned function is called. */
  stay(): () => void {
    const ends = this.#all().map(keepAlive);
    return () => {
      for (const end of ends) end();
    };
  }

  /** Calls `work` if the lock is still held. Of several servers none is asked first, since that one may be down. */
  begin<T>(work: () => T | Promise<T>): T | Promise<T> {
    this.signal.throwIfAborted();
    const leases = this.#quorum === 1 ? this.#all() : [];
    return leases.reduce((inner, lease) => () => beginWork(lease, inner), work)();
  }

  /** The owner token on one of the servers. */
  get owner(): string {
    return this.#all()[0]?.owner ?? "";
  }

  of(client: Client): readonly Lease[] {
    return this.#leases.get(client) ?? [];
  }

  /** Adds a server's leases. After `close`, they are released instead. */
  add(client: Client, leases: readonly Lease[]): void {
    if (this.#closed) return void Promise.all(leases.map(leave));
    this.#leases.set(client, leases);
    for (const { signal } of leases)
      signal.addEventListener("abort", () => {
        if (this.#closed || this.expiresAt() > 0) return;
        this.signal.error = signal.reason;
        abortWith(this.#lost, signal.reason);
      });
  }

  /** When the lock is no longer held by a majority, in milliseconds since the epoch; 0 if it is not held now. */
  expiresAt(): number {
    const live = [...this.#leases.values()].filter((leases) =>
      leases.every((lease) => lease.remainingMs() > 0),
    );
    const ends = live.map((leases) => Math.min(...leases.map((lease) => lease.expiresAt)));
    return ends.sort((a, b) => b - a)[this.#quorum - 1] ?? 0;
  }

  close(): void {
    this.#closed = true;
  }

  /** Releases all leases. Failures are retried in the background. */
  async discard(): Promise<void> {
    this.close();
    await Promise.all(this.#all().map(leave));
  }

  #all(): Lease[] {
    return [...this.#leases.values()].flat();
  }
}
