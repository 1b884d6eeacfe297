const loggedWarnings = /* @__PURE__ */ new Set<string>();

/** Warns once per isolate, because many Workers create a client per request. */
export function warnOnce(message: string): void {
  if (loggedWarnings.has(message)) return;
  loggedWarnings.add(message);
  console.warn(`holdfast: ${message}`);
}
