import { describe, expect, it, onTestFinished, vi } from "vitest";
import { fetchFailure, networkFailure } from "./fetch-failure.ts";

const OWNER = "aB3_efghijklmnopqrstuv";
const SENT = { token: "the-token", body: JSON.stringify(["EVALSHA", "f".repeat(40), "1", "key", OWNER]) };

function named(name: string, message: string, rest: object = {}): Error {
  return Object.assign(new Error(message), { name, ...rest });
}

describe("fetchFailure with a network error", () => {
  it.each([
    ["Node", new TypeError("fetch failed", { cause: { code: "ECONNREFUSED" } })],
    ["Chromium", new TypeError("Failed to fetch")],
    ["Firefox", new TypeError("NetworkError when attempting to fetch resource.")],
    ["Safari", new TypeError("Load failed")],
    ["Safari without a network", new TypeError("The Internet connection appears to be offline.")],
    ["Deno", new TypeError("error sending request for url (https://db.example/)")],
    ["Bun", named("Error", "Unable to connect.", { code: "ConnectionRefused" })],
    ["workerd", new Error("Network connection lost.")],
    ["workerd (internal error)", new Error("internal error; reference = abc")],
    ["node-fetch", named("FetchError", "request to https://db.example/ failed", { code: "ENOTFOUND" })],
    ["a custom fetch timeout", new DOMException("The operation was aborted due to timeout", "TimeoutError")],
  ])("marks the error from %s as retryable and keeps it as the cause", (_, error) => {
    expect(fetchFailure(error, SENT)).toMatchObject({ retry: "network", cause: error });
  });
});

it("fetchFailure suggests NODE_USE_ENV_PROXY=1 for ENOTFOUND if HTTPS_PROXY is set", () => {
  const failed = (code: string) =>
    fetchFailure(new TypeError("fetch failed", { cause: { code } }), SENT).text;
  onTestFinished(() => void vi.unstubAllEnvs());
  for (const name of ["HTTPS_PROXY", "https_proxy", "NODE_USE_ENV_PROXY"]) vi.stubEnv(name, undefined);
  expect(failed("ENOTFOUND")).toBe("the connection failed (ENOTFOUND)");
  vi.stubEnv("HTTPS_PROXY", "http://proxy.example:3128");
  expect(failed("ENOTFOUND")).toBe(
    "the connection failed (ENOTFOUND); with HTTPS_PROXY, Node.js needs NODE_USE_ENV_PROXY=1",
  );
  expect(failed("ECONNRESET")).toBe("the connection failed (ECONNRESET)");
});

describe("fetchFailure with a non-network error", () => {
  it.each([
    ["dynamic server usage in Next.js", named("Error", "no-store fetch", { digest: "DYNAMIC_SERVER_USAGE" })],
    [
      "a hanging promise rejection in Next.js",
      named("Error", "lost connection", { digest: "HANGING_PROMISE_REJECTION" }),
    ],
    [
      "a static generation bailout in Next.js",
      named("StaticGenBailoutError", "Page", { code: "NEXT_STATIC_GEN_BAILOUT" }),
    ],
    ["I/O outside a handler in workerd", new Error("Disallowed operation called within global scope.")],
    [
      "I/O on behalf of another request in workerd",
      new Error("Cannot perform I/O on behalf of a different request."),
    ],
    ["too many subrequests in workerd", new Error("Too many subrequests.")],
    ["a missing network permission in Deno", named("NotCapable", 'Requires net access to "db.example:443"')],
    ["an undefined fetch", new ReferenceError("fetch is not defined")],
    ["a bug in a custom fetch", new TypeError("Cannot read properties of undefined (reading 'ok')")],
    ["a bug in a custom fetch in Safari", new TypeError("undefined is not an object (evaluating 'x.ok')")],
    ["an invalid URL", new TypeError("Invalid URL", { cause: { code: "ERR_INVALID_URL" } })],
  ])("rethrows the error for %s", (_, error) => {
    expect(() => fetchFailure(error, SENT)).toThrow(error);
  });
});

describe("fetchFailure's protection of secrets", () => {
  it.each([
    ["has the token in its message", new TypeError(`fetch failed: Bearer ${SENT.token}`)],
    [
      "has the token nested in its cause",
      new Error("no network failure", { cause: { request: { headers: new Headers({ a: SENT.token }) } } }),
    ],
    ["contains the lease's owner token", new Error(`no network failure: ${OWNER}`)],
    ["quotes the start of a command", new Error(`sent EVALSHA ${"f".repeat(40)}`)],
    ["has the token in an inherited message", Object.assign(new DOMException(SENT.token), { stack: "" })],
    ["has the token as its cause's code", new Error("failed", { cause: { code: SENT.token } })],
    ["has the request attached", named("AxiosError", "failed", { config: SENT })],
    [
      "is too large to search for secrets",
      named("Error", "failed", { socket: { buffer: Array(1000).fill(0) } }),
    ],
    ["is the request object itself", SENT],
  ])("substitutes a generic network failure for an error that %s", (_, error) => {
    expect(fetchFailure(error, SENT)).toEqual({
      retry: "network",
      text: "the connection failed",
      cause: undefined,
    });
  });

  it("doesn't treat a very short token as a secret, because any message could contain it", () => {
    const error = named("Error", "Dynamic server usage: no-store fetch", { digest: "DYNAMIC_SERVER_USAGE" });
    expect(() => fetchFailure(error, { token: "s", body: "[]" })).toThrow(error);
  });

  it("doesn't treat lock names as secrets, because frameworks include them in messages", () => {
    const error = new Error("Route /invoice-reconciliation is dynamic");
    expect(() => fetchFailure(error, { token: "", body: '["invoice-reconciliation"]' })).toThrow(error);
  });
});

it("networkFailure marks even an unrecognized error as retryable and keeps it as the cause", () => {
  const error = new Error("whatever");
  expect(networkFailure(error, SENT)).toMatchObject({ retry: "network", cause: error });
});

it("networkFailure masks parts of the token, body, and URL in the message that it quotes", () => {
  const sent = { token: "first.second", body: '["third"]', url: "https://db.example/fourth" };
  expect(networkFailure(new Error("lost second and third and fourth today"), sent).text).toBe(
    "the connection failed: lost … and … and … today",
  );
});
