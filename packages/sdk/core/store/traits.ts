import { UPSTASH } from "./credentials.ts";

/** What is known about a server. Stores for the same server can share it. */
export interface ServerTraits {
  /** The server refuses the line `KEY_LOCKING`. */
  refusesKeyLocking?: boolean;
  /** @deprecated Use `refusesKeyLocking`. */
  readonly plain?: boolean;
  /** Digests of scripts that use keys which the server refuses under key locking. */
  unlocked?: ReadonlySet<string>;
  /** Digests of scripts that the server has run, and probably still has. */
  loaded?: Set<string>;
  /** The server runs all commands of a request on the same connection. */
  joined?: boolean;
}

const known = new Map<string, ServerTraits>();

/**
 * What is known about the server at a URL, shared by all stores of this process that use the platform's `fetch`. If
 * each request creates its own store, as in a Worker, only the first one has to find out.
 *
 * @param url - Without credentials.
 */
export function traitsOf(url: string): ServerTraits {
  // On Upstash, WAIT covers the writes of all connections.
  const traits = known.get(url) ?? { joined: UPSTASH.test(url) };
  known.set(url, traits);
  return traits;
}
