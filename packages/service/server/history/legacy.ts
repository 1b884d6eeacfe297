// Only for services of earlier builds that share the database.

/** The field of a stored lease that only those services read: how long the lease was at first. */
export function legacyHoldFields(grantedAt: number, expiresAt: number): { readonly ttlMs: number } {
  return { ttlMs: expiresAt - grantedAt };
}
