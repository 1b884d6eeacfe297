import { systemClock } from "../../core/clock.ts";
import { HoldfastError } from "../../core/errors.ts";
import type { CommandCall } from "../memory/command-registry.ts";
import type { HoldfastBinding } from "./cloudflare-types.ts";

// Failed calls trigger more calls: waiters poll again, and cancellations are retried until the store responds. That
// would keep an object overloaded, so after an overload error, we briefly reject most calls without sending them. The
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

interface OverloadRecord {
  readonly at: number;
  readonly explanation: string;
}

/** When each namespace's object was overloaded. Keyed by binding because a Worker may create a store per request. */
const overloadsByBinding = new WeakMap<HoldfastBinding, Map<string, OverloadRecord>>();

export function recordOverload(binding: HoldfastBinding, namespace: string, explanation: string): void {
  const overload: OverloadRecord = { at: systemClock.now(), explanation };
  overloadsByBinding.set(binding, (overloadsByBinding.get(binding) ?? new Map()).set(namespace, overload));
}

export function clearOverload(binding: HoldfastBinding, namespace: string): void {
  overloadsByBinding.get(binding)?.delete(namespace);
}

/** @throws HoldfastError `unavailable` if the call must not be sent now. */
export function checkNotOverloaded(binding: HoldfastBinding, { namespace, command }: CommandCall): void {
  const lastOverload = overloadsByBinding.get(binding)?.get(namespace);
  if (lastOverload === undefined || ESSENTIAL_COMMANDS.includes(command)) return;
  // A Worker's clock can move backward.
  if (Math.abs(systemClock.now() - lastOverload.at) < COOLDOWN_MS)
    throw overloadError(lastOverload.explanation);
}

/** The message doesn't claim that nothing happened, because an earlier try may have taken effect. */
export function overloadError(explanation: string, options?: ErrorOptions): HoldfastError {
  return new HoldfastError(
    "unavailable",
    `the Durable Object is overloaded (${explanation}). Each namespace is one object, so shard your locks across multiple namespaces.`,
    options,
  );
}
