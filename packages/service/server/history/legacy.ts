// Only for earlier builds of the service that share the database.

/** The lease's original duration, which only earlier builds read. */
export function legacyLeaseFields(grantedAt: number, expiresAt: number): { readonly ttlMs: number } {
  return { ttlMs: expiresAt - grantedAt };
}
