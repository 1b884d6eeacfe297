// Redacts secrets from errors before they're stored, where every operator can see them. Errors from HTTP clients and
// database drivers quote URLs and headers. Each pattern runs in linear time.

const REDACTED = "***";

/**
 * Each pattern matches a secret in a form that ordinary sentences don't use. The first group captures the text before
 * the secret. That text is kept, as is the text after the secret, which often explains the failure.
 */
const SECRET_PATTERNS = [
  // URL credentials. A password may contain an unescaped slash. But a number between the colon and a slash is read as a
  // port, so `https://host:8080/@name` isn't redacted.
  /(:\/\/)(?:[^\s/?":[]*:(?!\d+\b|\s)(?:(?!:\/\/)[^@\n])*(?=@)(?:(?!:\/\/)\S)*|[^\s/?"]*)(?=@)/g,
  // Telegram, Discord, and Slack put tokens in the path.
  /(\/bot\d+:|\/api\/webhooks\/\d+\/|hooks\.slack\.com(?:\/\w+){1,4}\/)[\w-]+/g,
  // A URL or form parameter, an environment variable, or part of a connection string.
  /((?:password|pwd|secret|token|signature|(?:api|access|secret)[_-]?key|[?&#](?:code|appid|[\w-]{0,32}(?:key|sig|auth|jwt|pass|session|credential)))=)(?:"[^"]*"|'[^']*'|[^\s&;"]+)/gi,
  // A quoted field in JSON or in an object printed by Node.
  /((?:[{,]\s*|["'])[\w-]{0,32}(?:password|pwd|secret|token|(?:api|access|secret)[_-]?key|authorization|cookie)\\?["']?(?::| =>) ?(\\?["'])).*?(?=(?<!\\)\2(?!\w)|$)/gis,
  // A header value. A plain word isn't redacted, so "Card authorization: declined" stays readable. This also matches a
  // bearer token in quotes: when a header value contains a line break, fetch quotes that value in its error.
  /(\b[Aa]uthorization: ?|\b[Bb]earer |-(?:[Kk]ey|KEY|[Tt]oken|TOKEN|[Ss]ecret): )(?:(?<=uthorization: ?)[A-Za-z-]{1,15} )?(?!(?:[A-Z]?[a-z_]{1,20}|[A-Z_]{1,20})(?![.:]?[\w+/=~-]))(?:(?<="Bearer )[^"]+|[\w+/.=:~-]{6,})/g,
  // A labeled value. It must contain a digit, so that a plain word after "Invalid token: " is kept.
  /((?:password|secret|token|api_?key): )(?=[\w+/.=-]{0,64}\d)[\w+/.=-]{6,}/gi,
  /(\bcookie\W{1,6})[\w.-]{1,64}=[^\s"']*(?: [\w.-]{1,64}=[^\s"']*)*/gi,
  // A base64 password that starts like a port. Outside HTTP, paths rarely contain an @. This could remove a label, so it
  // runs after the patterns that need one.
  /((?<!https?):\/\/)[^\s/?":[]*:\d[\w+/=-]*(?=@)/g,
  // Drizzle appends the failed query's parameters to its message.
  /(Failed query: (?:(?!Failed query: ).)*?\nparams: ).*/s,
];

const PLAIN_WORD_PATTERN = /^\(?(?:[A-Za-z][a-z]{0,15}(?:'[st])?|[A-Z]{2,5}|\d{1,5})\)?[.,:;!?]?$/;
/** A password may consist of plain words, so everything after a label, quote, or equals sign is redacted. */
const SENSITIVE_VALUE_PREFIX =
  /pass(?:w|phrase)|pwd|secret|token|key|credential|authorization|bearer|cookie|params|["`=‘“]|'(?![st]$)/i;

/** Far more than is stored, because recognizing a secret can depend on the text after it. */
const MAX_READ_LENGTH = 100_000;

/** Cuts a huge message before it's copied. The cut word is dropped, because a partial secret may not be recognized. */
export function cutMessage(message: string): string {
  if (message.length <= MAX_READ_LENGTH) return message;
  return message.slice(0, MAX_READ_LENGTH).replace(/\s\S{0,1000}$/, "");
}

/** Redacts secrets in known formats from an error's own message. Other formats aren't detected. */
export function redactSecrets(message: string): string {
  return SECRET_PATTERNS.reduce(
    (text, pattern) => text.replace(pattern, `$1${REDACTED}`),
    cutMessage(message),
  );
}

/** Keeps only plain words, short numbers, and `allowedWords` words from a message the app didn't write. */
export function keepPlainWords(message: string, allowedWords: readonly string[]): string {
  const keptWords: string[] = [];
  let isInSensitiveValue = false;
  for (const word of redactSecrets(message).match(/\S+/g) ?? []) {
    if (allowedWords.includes(word) || (!isInSensitiveValue && PLAIN_WORD_PATTERN.test(word)))
      keptWords.push(word);
    else if (keptWords.at(-1) !== REDACTED) keptWords.push(REDACTED);
    isInSensitiveValue ||= SENSITIVE_VALUE_PREFIX.test(word);
  }
  return keptWords.join(" ");
}
