const warned = /* @__PURE__ */ new Set<string>();

/** Warns once per isolate, because many Workers create a client per request. */
export function warnOnce(message: string): void {
  if (warned.has(message)) return;
  warned.add(message);
  console.warn(`holdfast: ${message}`);
}
