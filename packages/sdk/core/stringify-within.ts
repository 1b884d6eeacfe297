/**
 * Like `JSON.stringify`, but gives up before it copies an oversized value, which could exhaust the heap. `json` is
 * `undefined` if JSON can't represent the value, or if its estimated length exceeds `maxEstimatedLength`.
 */
export function stringifyWithin(
  root: unknown,
  maxEstimatedLength: number,
  replace: (value: unknown) => unknown = (value) => value,
): { readonly json: string | undefined; readonly estimatedLength: number } {
  let json: string | undefined;
  let estimatedLength = 0;
  const count = <T>(value: T): T => {
    const hasLength = Object(value) instanceof String || Array.isArray(value) || ArrayBuffer.isView(value);
    estimatedLength += (hasLength && Object(value).length) || 1;
    if (estimatedLength > maxEstimatedLength) throw new RangeError();
    return value;
  };
  try {
    json = JSON.stringify(count(root), (key, value: unknown) => {
      count(key);
      // Count binary fields in advance, because a Buffer's `toJSON` copies it into an array before the replacer sees it.
      if (typeof count(value) === "object")
        Object.values(value ?? {})
          .filter(ArrayBuffer.isView)
          .forEach(count);
      return replace(value);
    });
  } catch {}
  return { json, estimatedLength };
}
