/** On Upstash, a `SCAN` `COUNT` above this has no effect. Redis, and therefore the gateway, has no such limit. */
const UPSTASH_MAX_SCAN_COUNT = 1000;

const SCAN_COUNT_PATTERN = /(\["SCAN","[^"]*","MATCH","[^"]*","COUNT",")(\d+)/g;

/** Applies Upstash's limit to each `SCAN` sent with the global `fetch`, until disposed. */
export function limitScansLikeUpstash(): Disposable {
  const send = globalThis.fetch;
  const limitCount = (_match: string, command: string, count: string): string =>
    command + Math.min(Number(count), UPSTASH_MAX_SCAN_COUNT);
  globalThis.fetch = (input, init) =>
    typeof init?.body === "string"
      ? send(input, { ...init, body: init.body.replace(SCAN_COUNT_PATTERN, limitCount) })
      : send(input, init);
  return {
    [Symbol.dispose]() {
      globalThis.fetch = send;
    },
  };
}
