import { invalid } from "../errors.ts";
import { isNamespace, NAMESPACE_FORMAT_TEXT } from "../lock-names-and-keys.ts";
import { DEFAULT_NAMESPACE } from "../store/env-vars.ts";
import type { Store } from "../store/store.ts";

export function checkPlainKeysNamespace(option: unknown): void {
  if (option !== undefined && !isNamespace(option))
    throw invalid(`plainKeysNamespace must be a namespace: ${NAMESPACE_FORMAT_TEXT}`);
}

/**
 * Namespaces on one Redis database have separate locks but share the app's keys, so each key must belong to one of
 * them. Adding the namespace to the key here would hide the values that are already stored.
 *
 * @throws HoldfastError `invalid-argument` if a key belongs to another namespace.
 */
export function checkKeyNamespace(
  { keyPrefix = "" }: Store,
  namespace: string,
  keys: readonly string[],
  plainKeysNamespace = DEFAULT_NAMESPACE,
): void {
  if (namespace === plainKeysNamespace) return;
  // A dot is the only character of a namespace that's special in a pattern.
  const pattern = new RegExp(`(^|[:/{}])${namespace.replaceAll(".", "\\.")}($|[:/{}])`);
  if (keys.every((key) => pattern.test(key) || pattern.test(keyPrefix + key))) return;
  throw invalid(
    `a key doesn't contain the namespace "${namespace}", so it belongs to "${plainKeysNamespace}", which has different ` +
      `locks. Add the namespace, as in "${namespace}:cart" or "{${namespace}:cart}:items". If this is production, ` +
      "keep its stored values by setting the plainKeysNamespace option to production's namespace in every environment.",
  );
}
