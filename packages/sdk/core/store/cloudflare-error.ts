/** The code on Cloudflare's error page, in its plain text, HTML, or JSON form. */
const ERROR_CODE_PATTERN = /error[ _-]code\W{1,4}(1\d{3})\b/i;

/** The fix for error 1042 if the caller accepts a `fetch` option. */
const SAME_ZONE_FETCH_ADVICE = "use a service binding or the global_fetch_strictly_public compatibility flag";

/**
 * Describes a response that Cloudflare generated instead of the server, or returns "" for any other response. Only the
 * code is quoted, because an error page may echo the request.
 *
 * @param sameZoneAdvice - How to allow a `fetch` between two Workers in one zone. Only deployed Workers get that error.
 */
export function describeCloudflareError(
  body: string,
  sameZoneAdvice: string = SAME_ZONE_FETCH_ADVICE,
): string {
  const code = ERROR_CODE_PATTERN.exec(body)?.[1];
  if (!code) return "";
  const advice =
    code === "1042"
      ? ` (to fetch a Worker in the same zone, ${sameZoneAdvice}; also check that the target Worker is deployed)`
      : "";
  return `Cloudflare error ${code}${advice}`;
}

/** Whether an HTTP status means that the server is down. A Worker gets 530 for a host that doesn't exist. */
export function isOutageStatus(status: number): boolean {
  return status >= 500 && status !== 530;
}
