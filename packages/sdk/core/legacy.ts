// Only needed when the app also contains prerelease 1 or 2, whose error classes have no `kind`.

/** Detects errors from those builds, where `name` serves as the kind. */
export const isLegacyError = (value: { readonly name?: unknown; readonly code?: unknown }): boolean =>
  ["HoldfastError", "LockTimeoutError", "LockLostError"].includes(value.name as string) &&
  typeof value.code === "string";
