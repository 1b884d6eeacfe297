import { describe, expect, it, onTestFinished, vi } from "vitest";
import { fetchFailure, networkFailure } from "./fetch-failure.ts";

const OWNER = "aB3_efghijklmnopqrstuv";
const SENT = { token: "the-token", body: JSON.stringify(["EVALSHA", "f".repeat(40), "1", "key", OWNER]) };

function named(name: string, message: string, rest: object = {}): Error {
  return Object.assign(new Error(message), { name, ...rest });
}

describe("network failures are retried, with the error as cause", () => {
  it.each([
    ["Node", new TypeError("fetch failed", { cause: { code: "ECONNREFUSED" } })],
    ["Chromium", new TypeError("Failed to fetch")],
    ["Firefox", new TypeError("NetworkError when attempting to fetch resource.")],
    ["Safari", new TypeError("Load failed")],
    ["Safari without a network", new TypeError("The Internet connection appears to be offline.")],
    ["Deno", new TypeError("error sending request for url (https://db.example/)")],
    ["Bun", named("Error", "Unable to connect.", { code: "ConnectionRefused" })],
    ["workerd", new Error("Network connection lost.")],
    ["workerd inside", new Error("internal error; reference = abc")],
    ["node-fetch", named("FetchError", "request to https://db.example/ failed", { code: "ENOTFOUND" })],
    ["a time limit of its own", new DOMException("The operation was aborted due to timeout", "TimeoutError")],
  ])("%s", (_, error) => {
    expect(fetchFailure(error, SENT)).toMatchObject({ retry: "network", cause: error });
  });
});

it("an unreachable host may need a proxy, which Node uses only if told to", () => {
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

describe("other errors are rethrown unchanged", () => {
  it.each([
    ["Next.js: a dynamic page", named("Error", "no-store fetch", { digest: "DYNAMIC_SERVER_USAGE" })],
    ["Next.js: a connection()", named("Error", "lost connection", { digest: "HANGING_PROMISE_REJECTION" })],
    ["Next.js: a static export", named("StaticGenBailoutError", "Page", { code: "NEXT_STATIC_GEN_BAILOUT" })],
    ["workerd: outside a handler", new Error("Disallowed operation called within global scope.")],
    ["workerd: of another request", new Error("Cannot perform I/O on behalf of a different request.")],
    ["workerd: no requests left", new Error("Too many subrequests.")],
    ["Deno: no permission", named("NotCapable", 'Requires net access to "db.example:443"')],
    ["no such name", new ReferenceError("fetch is not defined")],
    ["a bug in one's own fetch", new TypeError("Cannot read properties of undefined (reading 'ok')")],
    ["the same in Safari", new TypeError("undefined is not an object (evaluating 'x.ok')")],
    ["an invalid URL", new TypeError("Invalid URL", { cause: { code: "ERR_INVALID_URL" } })],
  ])("%s", (_, error) => {
    expect(() => fetchFailure(error, SENT)).toThrow(error);
  });
});

describe("errors that contain a secret are hidden", () => {
  it.each([
    ["the token in its text", new TypeError(`fetch failed: Bearer ${SENT.token}`)],
    [
      "the token below it",
      new Error("no network failure", { cause: { request: { headers: new Headers({ a: SENT.token }) } } }),
    ],
    ["the owner", new Error(`no network failure: ${OWNER}`)],
    ["the request", named("AxiosError", "failed", { config: SENT })],
    ["too many parts to check", named("Error", "failed", { socket: { buffer: Array(1000).fill(0) } })],
    ["the request itself, thrown", SENT],
  ])("%s", (_, error) => {
    expect(fetchFailure(error, SENT)).toEqual({
      retry: "network",
      text: "the connection failed",
      cause: undefined,
    });
  });

  it("does not search for a token of a few letters, which any text may contain", () => {
    const error = named("Error", "Dynamic server usage: no-store fetch", { digest: "DYNAMIC_SERVER_USAGE" });
    expect(() => fetchFailure(error, { token: "s", body: "[]" })).toThrow(error);
  });

  it("does not treat names as secrets, since frameworks put them into messages", () => {
    const error = new Error("Route /invoice-reconciliation is dynamic");
    expect(() => fetchFailure(error, { token: "", body: '["invoice-reconciliation"]' })).toThrow(error);
  });
});

it("any error while reading a response is a network failure", () => {
  const error = new Error("whatever");
  expect(networkFailure(error, SENT)).toMatchObject({ retry: "network", cause: error });
});
