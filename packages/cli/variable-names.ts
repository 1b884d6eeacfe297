import { findDatabase, findShort } from "@holdfast/sdk/internal";

// The CLI keeps no list of database variables. It asks the SDK about each name, so the two can't disagree.

/** A complete URL and token pair that includes this name. Empty if the name can't be half of a pair. */
function samplePair(name: string): object {
  const stem = /^(.*_)(?:URL|TOKEN)$/s.exec(name)?.[1];
  return stem === undefined ? {} : { [`${stem}URL`]: "https://sample.invalid", [`${stem}TOKEN`]: "sample" };
}

/** Whether the SDK can read a database's URL or token from this variable. */
export function isDatabaseVariable(name: string): boolean {
  return findDatabase(samplePair(name)) !== undefined;
}

/** Like {@link isDatabaseVariable}, without the names that apps also use for their own TCP connections. */
export function isDedicatedDatabaseVariable(name: string): boolean {
  return isDatabaseVariable(name) && findShort(samplePair(name)) === undefined;
}

export function isHoldfastVariable(name: string): boolean {
  return /^HOLDFAST_[A-Z_]+$/.test(name);
}
