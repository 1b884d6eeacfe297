// Only for copies of b1fa972 and 7429ad0 in the same app. Their error classes have no `kind`.

/** Whether a value is an error of those builds. Its `name` then stands for its kind. */
export const isLegacyError = (value: { readonly name?: unknown; readonly code?: unknown }): boolean =>
  ["HoldfastError", "LockTimeoutError", "LockLostError"].includes(value.name as string) &&
  typeof value.code === "string";
