/**
 * Checks whether a host could have turned the URL that QStash signed into the one that the route sees. Hosts change the
 * origin, remove a path prefix, add or remove a trailing slash, reorder and re-encode the query, and add path
 * parameters to it. Any other difference could let a message for one job run another.
 */
export function matchesSignedUrl(signedUrl: string, receivedUrl: string): boolean {
  try {
    const [parsedSignedUrl, parsedReceivedUrl] = [new URL(signedUrl), new URL(receivedUrl)];
    const path = trimPath(parsedReceivedUrl);
    return (
      matchesPath(trimPath(parsedSignedUrl), path) &&
      matchesQuery(parsedSignedUrl.searchParams, parsedReceivedUrl.searchParams, path)
    );
  } catch {
    // A URL can't be parsed, or a path segment can't be decoded.
    return false;
  }
}

function trimPath({ pathname }: URL): string {
  return pathname.replace(/\/$/, "");
}

function matchesPath(signedPath: string, receivedPath: string): boolean {
  if (signedPath === receivedPath) return true;
  // Supabase removes exactly this prefix. Without the function's name too, the path would be another function's.
  if (signedPath.startsWith("/functions/v1/")) return signedPath === `/functions/v1${receivedPath}`;
  // `receivedPath` starts with a slash, so only whole segments can be missing. The root would match every message.
  return receivedPath !== "" && signedPath.endsWith(receivedPath);
}

function matchesQuery(signedQuery: URLSearchParams, receivedQuery: URLSearchParams, path: string): boolean {
  // A repeated parameter must keep its order, because `get` returns the first value.
  const isParamUnchanged = (name: string) =>
    JSON.stringify(signedQuery.getAll(name)) === JSON.stringify(receivedQuery.getAll(name));
  if (![...signedQuery.keys()].every(isParamUnchanged)) return false;
  // A catch-all parameter arrives as either `slug=a/b` or `slug=a&slug=b`.
  const addedValues = [...new Set(receivedQuery.keys())]
    .filter((name) => !signedQuery.has(name))
    .slice(0, path.length + 1) // More than the path can explain, and `getAll` reads the whole query each time.
    .map((name) => receivedQuery.getAll(name).join("/"));
  // If a host copies a segment to the query without encoding it, a plus sign becomes a space.
  return (
    addedValues.length === 0 ||
    [path, path.replaceAll("+", " ")].some((candidatePath) => arePathParameters(addedValues, candidatePath))
  );
}

/** The route's pattern is unknown, so a parameter can be any segment, or the rest of the path for a catch-all. */
function arePathParameters(paramValues: readonly string[], path: string): boolean {
  // Vercel's functions are in the `api` folder, so it's never a parameter.
  const segments = path
    .replace(/^\/api(?=\/|$)/, "")
    .split("/")
    .map(decodeURIComponent);
  const unusedIndexes = new Set(segments.keys());
  return paramValues.every((paramValue) => {
    const segmentIndex = [...unusedIndexes].find(
      (index) =>
        segments[index] && (paramValue === segments[index] || paramValue === segments.slice(index).join("/")),
    );
    return segmentIndex !== undefined && unusedIndexes.delete(segmentIndex);
  });
}
