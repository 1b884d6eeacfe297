/**
 * Checks whether a host could have turned the URL that QStash signed into the one that the route sees. Hosts change the
 * origin, remove a path prefix, add or remove a trailing slash, reorder and re-encode the query, and add path
 * parameters to it. Any other difference could let a message for one job run another.
 */
export function matchesSignedUrl(signedUrl: string, receivedUrl: string): boolean {
  try {
    const [signed, received] = [new URL(signedUrl), new URL(receivedUrl)];
    const path = trimPath(received);
    return (
      matchesPath(trimPath(signed), path) && matchesQuery(signed.searchParams, received.searchParams, path)
    );
  } catch {
    // A URL can't be parsed, or a path segment can't be decoded.
    return false;
  }
}

function trimPath({ pathname }: URL): string {
  return pathname.replace(/\/$/, "");
}

function matchesPath(signed: string, received: string): boolean {
  if (signed === received) return true;
  // Supabase removes exactly this prefix. Without the function's name too, the path would be another function's.
  if (signed.startsWith("/functions/v1/")) return signed === `/functions/v1${received}`;
  // `received` starts with a slash, so only whole segments can be missing. The root would match every message.
  return received !== "" && signed.endsWith(received);
}

function matchesQuery(signed: URLSearchParams, received: URLSearchParams, path: string): boolean {
  // A repeated parameter must keep its order, because `get` returns the first value.
  const isUnchanged = (name: string) =>
    JSON.stringify(signed.getAll(name)) === JSON.stringify(received.getAll(name));
  if (![...signed.keys()].every(isUnchanged)) return false;
  // A catch-all parameter arrives as either `slug=a/b` or `slug=a&slug=b`.
  const addedValues = [...new Set(received.keys())]
    .filter((name) => !signed.has(name))
    .map((name) => received.getAll(name).join("/"));
  // If a host copies a segment to the query without encoding it, a plus sign becomes a space.
  return (
    addedValues.length === 0 ||
    [path, path.replaceAll("+", " ")].some((candidate) => arePathParameters(addedValues, candidate))
  );
}

/** The route's pattern is unknown, so a parameter can be any segment, or the rest of the path for a catch-all. */
function arePathParameters(values: readonly string[], path: string): boolean {
  // Vercel's functions are in the `api` folder, so it's never a parameter.
  const segments = path
    .replace(/^\/api(?=\/|$)/, "")
    .split("/")
    .map(decodeURIComponent);
  const unusedIndexes = new Set(segments.keys());
  return values.every((value) => {
    const start = [...unusedIndexes].find(
      (index) => segments[index] && (value === segments[index] || value === segments.slice(index).join("/")),
    );
    return start !== undefined && unusedIndexes.delete(start);
  });
}
