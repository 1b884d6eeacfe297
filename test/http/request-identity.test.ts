import { createHash } from "node:crypto";
import { describe, expect, it } from "vitest";
import { type IdempotentOptions, idempotent, onceKeyOfRequest } from "../../packages/sdk/http/index.ts";
import { memoryStore } from "../../packages/sdk/stores/memory/index.ts";
import { byAuthorization } from "../support/authorization-scope.ts";

// Tests which requests count as the same. A false match replays the wrong response, and a missed one repeats work.

interface Variation extends Partial<IdempotentOptions<[Request]>> {
  readonly url?: string;
  readonly method?: string;
  readonly headers?: Record<string, string>;
  readonly body?: BodyInit;
}

/** For each request, returns the run that produced its response, or the error code. */
async function send(...variations: Variation[]): Promise<string[]> {
  const store = memoryStore();
  let runs = 0;
  const outcomes: string[] = [];
  for (const {
    url = "https://shop.test/pay",
    method = "POST",
    headers,
    body = "{}",
    ...options
  } of variations) {
    const route = idempotent((_request: Request) => new Response(`run ${++runs}`), {
      store,
      scope: byAuthorization,
      ...options,
    });
    const allHeaders = { authorization: "Bearer ann", "idempotency-key": "order-7", ...headers };
    const response = await route(new Request(url, { method, body, headers: allHeaders }));
    outcomes.push(response.ok ? await response.text() : (await response.json()).code);
  }
  return outcomes;
}

const keyHeader = (key: string): Variation => ({ headers: { "idempotency-key": key } });
const contentType = (type: string): Variation => ({ headers: { "content-type": type } });
const scopeOf = (caller: unknown): Variation => ({ scope: () => caller as string });
const keyOf = (key: unknown): Variation => ({ key: () => key as string });
const account = (id: string): Variation => ({
  fingerprintHeaders: ["X-Account", "Content-Type"],
  headers: { "x-account": id },
});

function form(value: string | File, name = "field"): Variation {
  const body = new FormData();
  body.set(name, value);
  return { body };
}

const LONG = "a".repeat(254);

it.each<[string, Variation, Variation]>([
  ["quotes and escapes in the key", keyHeader('a"b\\c'), keyHeader('"a\\"b\\\\c"')],
  ["parameters after a quoted key", keyHeader('"a, b";v=1'), keyHeader('"a, b" ;v=2')],
  ["whether the key is a number", keyOf(0), keyOf("0")],
  ["whether the scope is a bigint", scopeOf(7n), scopeOf("7")],
  ["the Authorization header of one scope", scopeOf(0), { ...scopeOf(0), headers: { authorization: "new" } }],
  ["the key header of one custom key", keyOf("evt"), { ...keyOf("evt"), ...keyHeader("other") }],
  ["the origin", {}, { url: "http://other.test/pay" }],
  ["the content type's spelling", contentType("text/csv"), contentType('Text/CSV; charset="UTF-8";')],
  ["a default charset", contentType("text/csv;charset=utf8"), contentType("text/csv")],
  ["the form's boundary", form("a"), form("a")],
])("idempotent() replays the response if requests differ only in %s", async (_, first, second) => {
  expect(await send(first, second)).toEqual(["run 1", "run 1"]);
});

it.each<[string, Variation, Variation]>([
  ["the key's case", keyHeader("a"), keyHeader("A")],
  ["the key's 255th character", keyHeader(`${LONG}1`), keyHeader(`${LONG}2`)],
  ["the text after a semicolon in an unquoted key", keyHeader("a;1"), keyHeader("a;2")],
  ["the last letter's case in a long custom key", keyOf(`${LONG}-a`), keyOf(`${LONG}-A`)],
  ["the last letter's case in a long scope", scopeOf(`${LONG}-a`), scopeOf(`${LONG}-A`)],
  [
    "the last letter's case in a long token",
    { headers: { authorization: `Bearer ${LONG}a` } },
    { headers: { authorization: `Bearer ${LONG}A` } },
  ],
  ["a bigint scope's last digit", scopeOf(2n ** 53n), scopeOf(2n ** 53n + 1n)],
  [
    "where the scope ends and the key starts",
    { ...scopeOf("a:b"), ...keyOf("c") },
    { ...scopeOf("a"), ...keyOf("b:c") },
  ],
])("idempotent() runs each request once if they differ only in %s", async (_, first, second) => {
  expect(await send(first, second, first, second)).toEqual(["run 1", "run 2", "run 1", "run 2"]);
});

it.each<[string, Variation, Variation]>([
  ["a large body's last byte", { body: `${LONG.repeat(1000)}1` }, { body: `${LONG.repeat(1000)}2` }],
  ["bytes that aren't UTF-8", { body: new Uint8Array([254]) }, { body: new Uint8Array([255]) }],
  ["the charset", contentType("text/csv"), contentType("text/csv; charset=utf-16")],
  ["a form field's value", form("a"), form("b")],
  ["a form field's name", form("a"), form("a", "other")],
  ["a file's contents", form(new File(["1"], "a.txt")), form(new File(["2"], "a.txt"))],
  ["a file's name", form(new File(["1"], "a.txt")), form(new File(["1"], "b.txt"))],
])("idempotent() rejects a reused key if requests differ only in %s", async (_, first, second) => {
  expect(await send(first, second, first)).toEqual(["run 1", "key-reused", "run 1"]);
});

describe.each<[string, Variation]>([
  ["a text body", {}],
  ["a form", form("a")],
  ["compareBody: false", { compareBody: false }],
])("idempotent() with %s", (_, kind) => {
  it.each<Variation>([
    { method: "PUT" },
    { method: "DELETE" },
    { url: "https://shop.test/Pay" },
    { url: "https://shop.test/pay?all" },
    account("ACME"),
    { headers: {} },
  ])("rejects a key that's reused with %j", async (change) => {
    const first = { ...kind, ...account("acme") };
    expect(await send(first, { ...first, ...change }, first)).toEqual(["run 1", "key-reused", "run 1"]);
  });
});

it.each<[string, Variation, string]>([
  ["two quoted keys", keyHeader('"a", "b"'), "key-malformed"],
  ["an empty key header", { ...keyHeader(""), required: false }, "key-malformed"],
  ["a key header built from a missing value", keyHeader("undefined"), "key-malformed"],
  ["a key that may have been rounded", keyOf(2 ** 53), "key-malformed"],
  ["an empty custom key", keyOf(""), "key-missing"],
  ["an empty Authorization header", { headers: { authorization: "" } }, "caller-unknown"],
  ["an empty scope", scopeOf(""), "caller-unknown"],
  ["NaN as its scope", scopeOf(Number.NaN), "caller-unknown"],
  ["Infinity as its scope", scopeOf(Number.POSITIVE_INFINITY), "caller-unknown"],
  ["true as its scope", scopeOf(true), "caller-unknown"],
  ["an object as its scope", scopeOf(new Map([["id", 7]])), "caller-unknown"],
])("idempotent() doesn't run the handler for a request with %s", async (_, flaw, code) => {
  expect(await send(flaw, {})).toEqual([code, "run 1"]);
});

it("a request's once key keeps its format, so responses stored before an upgrade are still found", async () => {
  const hash = createHash("sha256").update('[42,"order-7"]').digest("hex");
  expect(await onceKeyOfRequest(42, "order-7")).toBe(`http:${hash}`);
});

describe("idempotent() inside another idempotent()", () => {
  const post = (key = "order-7"): Request =>
    new Request("https://shop.test/", {
      method: "POST",
      headers: { authorization: "ann", "idempotency-key": key },
    });

  it("keeps users separate if both share a scope function that identifies the user only in between", async () => {
    const users = ["ann", "bob"];
    const signedIn = new Map<Request, string | undefined>();
    const options = { store: memoryStore(), scope: (request: Request) => signedIn.get(request) ?? "guest" };
    const inner = idempotent((request: Request) => new Response(signedIn.get(request)), options);
    const outer = idempotent((request: Request) => {
      signedIn.set(request, users.shift());
      return inner(request);
    }, options);
    for (const user of ["ann", "bob"]) expect(await (await outer(post())).text()).toBe(user);
  });

  it.each<[string, number, Variation, (first: Request) => Request]>([
    ["the same Request object is sent twice", 200, {}, (first) => first],
    ["the header changes but the outer custom key doesn't", 200, keyOf("evt"), () => post("other")],
    ["it responds with a 503", 503, {}, () => post()],
  ])("runs the handler once if %s", async (_, status, outerOptions, retryOf) => {
    const store = memoryStore();
    let runs = 0;
    const inner = idempotent((_request: Request) => Response.json(++runs, { status }), {
      store,
      scope: () => 7,
    });
    const outer = idempotent(inner, { store, scope: byAuthorization, ...outerOptions });
    const first = post();
    for (const request of [first, retryOf(first)]) expect(await (await outer(request)).json()).toBe(1);
  });
});
