import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import express, { type ErrorRequestHandler, type RequestHandler } from "express";
import { afterAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { idempotent } from "../../../packages/sdk/http/express/index.ts";
import { createOnce } from "../../../packages/sdk/once/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { serve } from "../../support/http-server.ts";
import { tempFolder } from "../../support/temp-folder.ts";
import { headersForAnn } from "../payment-app.ts";
import { optionsWith, summarize } from "./express-and-fastify-helpers.ts";

// A different body never gets the first response, wherever a parser has put it.

/** Returns the fields that a parser sets on the request. */
type Parse = (bytes: Buffer) => object;

const FORM = "multipart/form-data; boundary=x";
const COMPARED = ["200 saved", "200 saved replayed", "422 key-reused"];
const { path: folder, remove } = tempFolder("uploads");
afterAll(remove);

/** Like multer's disk storage, uses a new path for every request. */
function saveToDisk(bytes: Buffer): string {
  const path = join(folder, crypto.randomUUID());
  writeFileSync(path, bytes);
  return path;
}

const onDisk = (bytes: Buffer) => ({
  fieldname: "file",
  originalname: "payroll.csv",
  size: bytes.length,
  path: saveToDisk(bytes),
});

const parseWith =
  (parse: Parse): RequestHandler =>
  async (request, _response, next) => {
    Object.assign(request, parse(await buffer(request)));
    next();
  };

const onError: ErrorRequestHandler = (error, _request, response, _next) =>
  response.status(500).send(error.code);
const save: RequestHandler = (_, response) => response.send("saved");

/** Sends each body with the same key. */
async function sendAll(steps: RequestHandler[], type: string, bodies: readonly string[]): Promise<string[]> {
  const { url, stop } = await serve(express().use(...steps, onError));
  onTestFinished(stop);
  const headers = { ...headersForAnn("k2"), "content-type": type };
  const seen: string[] = [];
  for (const body of bodies)
    seen.push(await summarize(await fetch(`${url}/upload`, { method: "POST", headers, body })));
  return seen;
}

describe("idempotent() in Express", () => {
  it.each<[string, string, Parse]>([
    [
      "multer's memory storage",
      FORM,
      (buffer) => ({ file: { originalname: "a", size: buffer.length, buffer } }),
    ],
    ["multer's disk storage", FORM, (bytes) => ({ file: onDisk(bytes) })],
    [
      "express-formidable's fields",
      FORM,
      (bytes) => ({ fields: { to: String(bytes) }, files: { scan: onDisk(Buffer.from("same")) } }),
    ],
    ["a list of files on disk", FORM, (bytes) => ({ files: { scans: [onDisk(bytes)] } })],
    [
      "express-fileupload's memory",
      FORM,
      (data) => ({ files: { scan: { name: "a", size: data.length, data } } }),
    ],
    [
      "express-fileupload's temporary file",
      FORM,
      (bytes) => ({
        files: {
          scan: { name: "a", size: bytes.length, data: Buffer.alloc(0), tempFilePath: saveToDisk(bytes) },
        },
      }),
    ],
    [
      "formidable's file",
      FORM,
      (bytes) => ({ files: { scan: [{ size: bytes.length, filepath: saveToDisk(bytes) }] } }),
    ],
    [
      "an upload's name",
      FORM,
      (bytes) => ({ file: { ...onDisk(Buffer.from("same")), originalname: `${bytes}` } }),
    ],
    [
      "an upload's fieldname",
      FORM,
      (bytes) => ({ file: { ...onDisk(Buffer.from("same")), fieldname: `${bytes}` } }),
    ],
    [
      "an upload's key in `files`",
      FORM,
      (bytes) => ({ files: { [`${bytes}`]: { name: "a", size: 1, data: Buffer.alloc(1) } } }),
    ],
    ["a rawBody Buffer", "text/plain", (rawBody) => ({ rawBody })],
    ["a rawBody string", "text/plain", (bytes) => ({ rawBody: `${bytes}` })],
    ["rawBody beside Express 4's placeholder body", "application/json", (rawBody) => ({ body: {}, rawBody })],
    ["URLSearchParams", "text/plain", (bytes) => ({ body: new URLSearchParams(`${bytes}`) })],
    ["a Map", "text/plain", (bytes) => ({ body: new Map([["line", `${bytes}`]]) })],
    ["a nested Set", "text/plain", (bytes) => ({ body: { lines: [new Set([`${bytes}`])] } })],
    ["a Date", "text/plain", (bytes) => ({ body: { at: new Date(bytes.readUInt8()) } })],
  ])("replays the same body and rejects another of the same size if it's in %s", async (_, type, parse) => {
    const steps = [parseWith(parse), idempotent(save, optionsWith({}))];
    expect(await sendAll(steps, type, ["ann=100", "ann=100", "bob=900"])).toEqual(COMPARED);
  });

  it("compares an unparsed body in an inner wrapper, although the outer one has already read it", async () => {
    const route = idempotent(idempotent(save, optionsWith({})), optionsWith({ scope: () => "everybody" }));
    expect(await sendAll([route], "text/csv", ["ann=100", "ann=100", "bob=900"])).toEqual(COMPARED);
  });

  it.each<[string, string, Parse]>([
    ["middleware read it and kept nothing", "text/plain", () => ({})],
    ["middleware read it and left Express 4's placeholder", "text/plain", () => ({ body: {} })],
    ["it contains a Blob", "text/plain", (bytes) => ({ body: { scan: new Blob([`${bytes}`]) } })],
    ["it's a stream", "text/plain", (bytes) => ({ body: Readable.from([bytes]) })],
    [
      "an upload went to remote storage",
      FORM,
      () => ({ file: { originalname: "a", size: 7, key: "uploads/1" } }),
    ],
    [
      "an upload's file is gone",
      FORM,
      () => ({ file: { originalname: "a", size: 7, path: join(folder, "gone") } }),
    ],
  ])("rejects a body unless compareBody is false if %s", async (_, type, parse) => {
    const handler = vi.fn(save);
    const send = (compareBody: boolean) =>
      sendAll([parseWith(parse), idempotent(handler, { ...optionsWith({}), compareBody })], type, [
        "ann=100",
      ]);
    expect([await send(true), handler.mock.calls.length]).toEqual([["500 invalid-argument"], 0]);
    expect(await send(false)).toEqual(["200 saved"]);
  });

  it.each<[string, RequestHandler, string, string, string]>([
    ["an empty object", express.json(), "application/json", "{}", "[]"],
    ["an empty array", express.json(), "application/json", "[]", "[1]"],
    ["null", express.json({ strict: false }), "application/json", "null", "1"],
    ["no JSON", express.json(), "application/json", "", "[1]"],
    ["no text", express.text(), "text/plain", "", "1"],
    ["no form fields", express.urlencoded(), "application/x-www-form-urlencoded", "&", "a=1"],
  ])("replays a body that parses to %s", async (_, parser, type, body, otherBody) => {
    expect(await sendAll([parser, idempotent(save, optionsWith({}))], type, [body, body, otherBody])).toEqual(
      COMPARED,
    );
  });

  it("replays an upload on disk that ad821b55 stored without its contents, unless its size differs", async () => {
    const store = memoryStore();
    const fingerprint = "d8b66860a2a3ea8406768b2f8a10065f7d145cd1f2aba61cd3469b85ed09cdb3";
    await createOnce({ store })(
      "http:7a56784e293bafbca13b0177f9c79603f4e4423d61037d8b9373ced3c3d70725",
      () => ({ status: 201, headers: [], base64: "c2F2ZWQ=", fingerprint }),
      { fingerprint },
    );
    const steps = [
      parseWith((bytes) => ({ body: {}, file: onDisk(bytes) })),
      idempotent(save, { store, scope: () => "ann" }),
    ];
    expect(await sendAll(steps, FORM, ["ann,100", "ann,1000"])).toEqual([
      "201 saved replayed",
      "422 key-reused",
    ]);
  });
});
