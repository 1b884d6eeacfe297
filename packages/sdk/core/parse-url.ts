/** Returns `undefined` for an invalid URL. Workers lack `URL.canParse` before compatibility date 2022-10-31. */
export function parseUrl(text: unknown, base?: string): URL | undefined {
  try {
    return new URL(String(text), base);
  } catch {
    return undefined;
  }
}
