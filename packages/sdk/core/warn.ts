const warned = /* @__PURE__ */ new Set<string>();

/** Prints a warning once per isolate, since many Workers create a client for each request. */
export function warnOnce(message: string): void {
  if (warned.has(message)) return;
  warned.add(message);
  console.warn(`holdfast: ${message}`);
}
