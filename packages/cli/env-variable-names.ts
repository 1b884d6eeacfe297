import { findDatabase, findShortNamedCredentials } from "@holdfast/sdk/internal";

// The CLI keeps no list of database variables. It asks the SDK about each name, so the two can't disagree.

/**
 * Builds a sample environment that sets both `<prefix>_URL` and `<prefix>_TOKEN`, using the prefix of `name`. Returns
 * an empty object if `name` doesn't end in `_URL` or `_TOKEN`.
 */
function sampleEnvironment(name: string): object {
  const prefix = /^(.*_)(?:URL|TOKEN)$/s.exec(name)?.[1];
  return prefix === undefined
    ? {}
    : { [`${prefix}URL`]: "https://sample.invalid", [`${prefix}TOKEN`]: "sample" };
}

/** Whether the SDK can read a database's URL or token from this variable. */
export function isDatabaseVariable(name: string): boolean {
  return findDatabase(sampleEnvironment(name)) !== undefined;
}

/** Like {@link isDatabaseVariable}, but returns false for names that apps also use for their own TCP connections. */
export function isDedicatedDatabaseVariable(name: string): boolean {
  return isDatabaseVariable(name) && findShortNamedCredentials(sampleEnvironment(name)) === undefined;
}

export function isHoldfastVariable(name: string): boolean {
  return /^HOLDFAST_[A-Z_]+$/.test(name);
}
