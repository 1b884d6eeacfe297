import type { StoreLeaseCommands } from "./lease-commands.ts";

/** A quorum appends the winning try's name to the owner token (`try-owners.lua`). Generated tokens have no dots. */
const TRY_SUFFIX_PATTERN = /\.[\w-]{8}$/;

/** Commands that forward to a service or a wrapped store can't say what's behind it, so the owner token decides. */
export function isQuorumLease({ isQuorum }: StoreLeaseCommands, owner: string): boolean {
  return isQuorum ?? TRY_SUFFIX_PATTERN.test(owner);
}
