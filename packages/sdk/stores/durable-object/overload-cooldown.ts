import { systemClock } from "../../core/clock.ts";
import { HoldfastError } from "../../core/errors.ts";
import type { TryFailure } from "../../core/store/retry.ts";
import type { CommandCall } from "../memory/command-registry.ts";
import type { HoldfastBinding } from "./cloudflare-types.ts";

// Failed calls trigger more calls: waiters poll again, and cancellations are retried until the store responds. That
// would keep an object overloaded, so after an overload error, we briefly fail most calls without sending them. The
// pause ends early if the object responds to any call.

const COOLDOWN_MS = 1000;

/**
 * Commands that are sent even during an overload. Without them, leases would be lost or stay held, or finished work
 * would run again.
 */
const ESSENTIAL_COMMANDS: readonly CommandCall["command"][] = [
  "extend",
  "release",
  "write-and-release",
  "finish",
  "finish-and-release",
  "finish-and-release-job",
];

export interface Overload {
  readonly explanation: string;
  /** Whether the limit covers the whole Cloudflare account instead of one object. */
  readonly isAccountWide: boolean;
}

interface OverloadRecord extends Overload {
  readonly at: number;
}

/** When each namespace's object was overloaded. Keyed by binding because a Worker may create a store per request. */
const overloadsByBinding = new WeakMap<HoldfastBinding, Map<string, OverloadRecord>>();

export function recordOverload(binding: HoldfastBinding, namespace: string, overload: Overload): void {
  const record: OverloadRecord = { ...overload, at: systemClock.now() };
  overloadsByBinding.set(binding, (overloadsByBinding.get(binding) ?? new Map()).set(namespace, record));
}

export function clearOverload(binding: HoldfastBinding, namespace: string): void {
  overloadsByBinding.get(binding)?.delete(namespace);
}

/** Returns the latest overload if the call must not be sent now. */
export function findRecentOverload(
  binding: HoldfastBinding,
  { namespace, command }: CommandCall,
): Overload | undefined {
  const lastOverload = overloadsByBinding.get(binding)?.get(namespace);
  if (lastOverload === undefined || ESSENTIAL_COMMANDS.includes(command)) return undefined;
  // A Worker's clock can move backward.
  return Math.abs(systemClock.now() - lastOverload.at) < COOLDOWN_MS ? lastOverload : undefined;
}

/**
 * Cloudflare says to back off and retry after an account-wide overload, but never to retry an overloaded object.
 *
 * @throws HoldfastError `unavailable` if only the object is overloaded. The message doesn't claim that nothing happened,
 * because an earlier try may have taken effect.
 */
export function toOverloadFailure({ explanation, isAccountWide }: Overload, cause?: unknown): TryFailure {
  if (isAccountWide) return { retry: "busy", text: explanation, cause, afterMs: COOLDOWN_MS };
  throw new HoldfastError(
    "unavailable",
    `the Durable Object is overloaded (${explanation}). Each namespace is one object, so shard your locks across multiple namespaces.`,
    { cause },
  );
}
