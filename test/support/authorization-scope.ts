/** A `scope` function for fetch handlers in tests, whose tokens never change. */
export function byAuthorization({ headers }: Request): string | null {
  return headers.get("authorization");
}
