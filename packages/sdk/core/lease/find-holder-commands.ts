import type { Lease } from "./lease.ts";
import { findOutermostLease } from "./reentrant-lease.ts";

/** Returns the commands of the client that issued `holder`: a lease, or the argument of a job or `once` call. */
export function findHolderCommands(holder: object | undefined): object | undefined {
  return findOutermostLease((holder as { lease?: Lease } | undefined)?.lease ?? holder)?.keeper.commands;
}
