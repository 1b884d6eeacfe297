/**
 * Some versions of Node cancel a body when the original or its clone is garbage-collected, even if a new response has
 * taken that body. So the body keeps both alive.
 */
const owners = /* @__PURE__ */ new WeakMap<object, readonly object[]>();

/** Clones a request or a response whose original goes on to other code. */
export function cloneOf<T extends { clone(): T; readonly body: object | null }>(original: T): T {
  const clone = original.clone();
  const all = [...(owners.get(original) ?? []), original, clone];
  owners.set(original, all).set(original.body ?? original, all);
  return clone;
}
