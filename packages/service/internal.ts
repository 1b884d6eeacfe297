// Private exports for the other packages. Users can't import them. Each export couples another package to this one's
// internals, so add one only if the public API isn't enough.

export { type AllowedNames, canAccessName } from "./protocol/allowed-lock-names.ts";
export { SCOPES } from "./protocol/shared-types.ts";
