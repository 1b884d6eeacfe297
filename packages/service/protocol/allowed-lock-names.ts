// The service enforces these rules. The CLI and dashboard use them to skip requests that would be denied.

/** The lock names a caller can access, as returned by `GET /v1/me`. */
export interface AllowedNames {
  readonly prefixes: readonly string[];
  readonly names?: readonly string[] | undefined;
}

/**
 * Whether the caller can access `name`. Like the store, this compares UTF-16 code units without Unicode normalization.
 */
export function canAccessName(allowedNames: AllowedNames, name: string): boolean {
  return canAccessPrefix(allowedNames, name) || allowedNames.names?.includes(name) === true;
}

/** Whether the caller can access every name that starts with `namePrefix`. */
export function canAccessPrefix({ prefixes }: AllowedNames, namePrefix: string): boolean {
  return prefixes.some((prefix) => namePrefix.startsWith(prefix));
}
