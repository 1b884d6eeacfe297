// Only needed when the app also contains build b1fa972 or 7429ad0, whose error classes have no `kind`.

/** Detects errors from those builds, where `name` serves as the kind. */
export const isLegacyError = (value: { readonly name?: unknown; readonly code?: unknown }): boolean =>
  ["HoldfastError", "LockTimeoutError", "LockLostError"].includes(value.name as string) &&
  typeof value.code === "string";
