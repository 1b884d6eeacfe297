import { PROBLEMS } from "../../protocol/index.ts";
import type { ServiceApp } from "../instance/handler-types.ts";

const DOCUMENT_PATH = "/openapi.json";

const API_INFO = {
  title: "Holdfast",
  version: "1",
  description:
    "Distributed locks over HTTP. Each lease lasts a limited time and has a fencing token (`fence`) that increases every time the lock is acquired, so " +
    "your resources can reject stale writes. Errors are `application/problem+json` with a stable `code`. " +
    "Percent-encode lock names in paths as UTF-8, for example with `encodeURIComponent`. If a proxy rewrites paths, use " +
    "`-` in the path and pass the name in the query string: `/v1/locks/-/acquire?name=a%2Fb`.",
  license: { name: "MIT", identifier: "MIT" },
};

export function mountOpenApiDocument(app: ServiceApp): void {
  const registry = app.openAPIRegistry;
  registry.registerComponent("securitySchemes", "key", {
    type: "http",
    scheme: "bearer",
    description: "An API key or the operator key.",
  });
  registry.registerComponent("securitySchemes", "jwt", {
    type: "http",
    scheme: "bearer",
    bearerFormat: "JWT",
    description: "A JWT from one of the configured issuers.",
  });
  for (const [code, { status, title }] of Object.entries(PROBLEMS))
    registry.registerComponent("examples", code, {
      summary: title,
      value: { type: `urn:holdfast:problem:${code}`, title, status, code, detail: `${title}.` },
    });
  let document: ReturnType<ServiceApp["getOpenAPI31Document"]> | undefined;
  app.get(DOCUMENT_PATH, (c) => {
    if (document === undefined) {
      document = app.getOpenAPI31Document({ openapi: "3.1.0", info: API_INFO });
      moveDefaultsToDescriptions(document);
      markLargeIntegers(document);
    }
    // The app may be mounted under another app's path.
    const basePath = c.req.path.slice(0, -DOCUMENT_PATH.length);
    return c.json({ ...document, servers: [{ url: basePath || "/" }] });
  });
}

/** Moves defaults into descriptions, because client generators treat fields with a `default` as required. */
function moveDefaultsToDescriptions(schema: unknown): void {
  if (typeof schema !== "object" || schema === null) return;
  for (const [key, value] of Object.entries(schema)) {
    const fields =
      key === "properties" ? Object.values<{ default?: unknown; description?: string }>(value) : [];
    for (const field of fields) {
      if (field.default === undefined) continue;
      const { description, default: defaultValue } = field;
      field.description = `${description ? `${description} ` : ""}Default: ${JSON.stringify(defaultValue)}.`;
      delete field.default;
    }
    moveDefaultsToDescriptions(value);
  }
}

const MAX_INT32 = 2 ** 31 - 1;

/** Client generators use 32 bits for an integer without a `format`, which can't hold a fencing token or timestamp. */
function markLargeIntegers(node: unknown): void {
  if (typeof node !== "object" || node === null) return;
  const { type, maximum = Number.POSITIVE_INFINITY } = node as { type?: unknown; maximum?: number };
  if ([type].flat().includes("integer") && maximum > MAX_INT32) Object.assign(node, { format: "int64" });
  for (const value of Object.values(node)) markLargeIntegers(value);
}
