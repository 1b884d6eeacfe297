/**
 * Some Node versions cancel a body when the original request or response, or its clone, is garbage-collected, even if a
 * new response now uses that body. This map keeps the original and its clones alive as long as the body.
 */
const owners = /* @__PURE__ */ new WeakMap<object, readonly object[]>();

/** Clones a request or response that other code will keep using. */
export function cloneOf<T extends { clone(): T; readonly body: object | null }>(original: T): T {
  const clone = original.clone();
  const all = [...(owners.get(original) ?? []), original, clone];
  owners.set(original, all).set(original.body ?? original, all);
  return clone;
}
