import type { IncomingMessage } from "node:http";
import { expect, it } from "vitest";
import { computeFingerprints } from "../request-fingerprint.ts";
import { describeParsedBody, type ParsedRequest } from "./convert-incoming-request.ts";

const FORM = "multipart/form-data; boundary=x";
const photo = Buffer.alloc(3, 1);

// Fingerprints are stored. If one changed, a retry that spans an upgrade would get a 422.
it.each<[string, string, ParsedRequest, string]>([
  [
    "JSON",
    "application/json",
    { body: { a: [1, null], at: new Date(0) } },
    "e8c90667c57ff11773fb26e90de7aeef66da714362c72b8034bd37d1c5db4f5c",
  ],
  [
    "a BigInt",
    "application/json",
    { body: { id: 1n } },
    "b579162bcd5ebd3554445acdadbe97ec8d5ad7c58b3e9fbf73c81698fb1ae650",
  ],
  [
    "a Buffer field",
    FORM,
    { body: { photo } },
    "0a4c1a74762ceedcf85104304711428a61261f856ac3acea2a20cd6f854a4020",
  ],
  [
    "an upload",
    FORM,
    { body: {}, file: { originalname: "a.jpg", size: 3, buffer: photo } },
    "5eae02b4461b525926ea1a0bca54dd7795d02c94cdb2f811104cd277ce11788e",
  ],
])(
  "a parsed body with %s has the same fingerprint as in earlier releases",
  async (_, type, parsed, stored) => {
    const headers = new Headers({ "content-type": type, "content-length": "3" });
    const head = { method: "POST", url: "http://localhost/", headers, signal: new AbortController().signal };
    const request = { readableDidRead: true } as IncomingMessage;
    const body = await describeParsedBody(request, head, parsed, { unread: 100, parsed: 100 });
    expect((await computeFingerprints(head, ["content-type"], body)).exact).toEqual([stored]);
  },
);

// ad821b55 saw only the second value in each row.
it.each<[string, ParsedRequest, ParsedRequest]>([
  ["rawBody", { rawBody: "a=1" }, { body: "" }],
  ["URLSearchParams", { body: new URLSearchParams("a=1") }, { body: {} }],
  ["a nested Map", { body: { tags: new Map([["a", 1]]) } }, { body: { tags: {} } }],
])(
  "a body in %s gets a new fingerprint, and still matches the one from earlier releases",
  async (_, parsed, seen) => {
    const headers = new Headers({ "content-type": "application/json", "content-length": "3" });
    const head = { method: "POST", url: "http://localhost/", headers, signal: new AbortController().signal };
    const request = { readableDidRead: true } as IncomingMessage;
    async function fingerprintsOf(fields: ParsedRequest) {
      const body = await describeParsedBody(request, head, fields, { unread: 100, parsed: 100 });
      return (await computeFingerprints(head, ["content-type"], body)).exact;
    }
    const [stored] = await fingerprintsOf(seen);
    expect(await fingerprintsOf(parsed)).toEqual([expect.not.stringMatching(`${stored}`), stored]);
  },
);
