/**
 * Checks whether a host could have turned the URL that QStash signed into the one that the route sees. Hosts change the
 * origin, remove a path prefix, add or remove a trailing slash, reorder and re-encode the query, and add path
 * parameters to it. Any other difference could let a message for one job run another.
 */
export function matchesSignedUrl(signedUrl: string, seenUrl: string): boolean {
  try {
    const [signed, seen] = [new URL(signedUrl), new URL(seenUrl)];
    const path = trimPath(seen);
    return matchesPath(trimPath(signed), path) && matchesQuery(signed.searchParams, seen.searchParams, path);
  } catch {
    // A URL can't be parsed, or a path segment can't be decoded.
    return false;
  }
}

function trimPath({ pathname }: URL): string {
  return pathname.replace(/\/$/, "");
}

function matchesPath(signed: string, seen: string): boolean {
  if (signed === seen) return true;
  // Supabase removes exactly this prefix. Without the function's name too, the path would be another function's.
  if (signed.startsWith("/functions/v1/")) return signed === `/functions/v1${seen}`;
  // `seen` starts with a slash, so only whole segments can be missing. The root would match every message.
  return seen !== "" && signed.endsWith(seen);
}

function matchesQuery(signed: URLSearchParams, seen: URLSearchParams, path: string): boolean {
  // A repeated parameter must keep its order, because `get` returns the first value.
  const isUnchanged = (name: string) =>
    JSON.stringify(signed.getAll(name)) === JSON.stringify(seen.getAll(name));
  if (![...signed.keys()].every(isUnchanged)) return false;
  // A catch-all parameter arrives as either `slug=a/b` or `slug=a&slug=b`.
  const added = [...new Set(seen.keys())]
    .filter((name) => !signed.has(name))
    .map((name) => seen.getAll(name).join("/"));
  // If a host copies a segment to the query without encoding it, a plus sign becomes a space.
  return added.length === 0 || [path, path.replaceAll("+", " ")].some((one) => arePathParameters(added, one));
}

/** The route's pattern is unknown, so a parameter can be any segment, or the rest of the path for a catch-all. */
function arePathParameters(values: readonly string[], path: string): boolean {
  // Vercel's functions are in the `api` folder, so it's never a parameter.
  const segments = path
    .replace(/^\/api(?=\/|$)/, "")
    .split("/")
    .map(decodeURIComponent);
  const unused = new Set(segments.keys());
  return values.every((value) => {
    const start = [...unused].find(
      (at) => segments[at] && (value === segments[at] || value === segments.slice(at).join("/")),
    );
    return start !== undefined && unused.delete(start);
  });
}
