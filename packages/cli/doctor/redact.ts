const ADDRESS = /\b\d{1,3}(?:\.\d{1,3}){3}(?::\d+)?\b|\[[\da-f]*:[\da-f:]+\](?::\d+)?/gi;
/** Generated tokens, digests and passwords. */
const LONG_WORD = /\b[\w+=-]{32,}/g;
/** The location in a script, which Redis adds to errors. */
const PLACE = / script:(?: \S+)? on @\w+:\d+\.?/g;
const LONGEST = 200;

export function redactor(url: string, ...secrets: readonly string[]): (text: string) => string {
  const { hostname, username, password } = new URL(url);
  const known = [...secrets, hostname, password, username === "default" ? "" : username]
    .flatMap((secret) => [secret, decoded(secret)])
    .filter((secret) => secret !== "")
    .sort((a, b) => b.length - a.length);
  return (text) => {
    let clean = text;
    // Redact short secrets only as whole words. If part of an ordinary word were replaced, a reader could guess the
    // missing letters, and so the secret.
    for (const secret of known)
      clean = secret.length < 8 ? clean.replaceAll(wholeWord(secret), "…") : clean.replaceAll(secret, "…");
    return clean
      .replaceAll(PLACE, "")
      .replaceAll(ADDRESS, "…")
      .replaceAll(LONG_WORD, "…")
      .replaceAll(/\s+/g, " ")
      .trim()
      .slice(0, LONGEST);
  };
}

function wholeWord(text: string): RegExp {
  return new RegExp(`(?<!\\w)${text.replaceAll(/[^\w]/g, "\\$&")}(?!\\w)`, "g");
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

const PROVIDERS: readonly (readonly [RegExp, string])[] = [
  [/\.upstash\.io$/, "Upstash"],
  [/\.amazonaws\.com$/, "Amazon Web Services"],
  [/\.(?:windows|azure)\.net$/, "Azure"],
  [/\.(?:redislabs|redis-cloud)\.com$/, "Redis Cloud"],
  [/^(?:localhost|127\.[\d.]+|\[::1\])$/, "this machine"],
  [
    /^(?:10\.|192\.168\.|172\.(?:1[6-9]|2\d|3[01])\.)[\d.]+$|^[^.]+$|\.(?:internal|local)$/,
    "a private network",
  ],
];

/** Classifies the host without revealing its name. */
export function kindOfHost(url: string): string {
  const { hostname } = new URL(url);
  return PROVIDERS.find(([pattern]) => pattern.test(hostname))?.[1] ?? "another host";
}
