import { setImmediate } from "node:timers/promises";
import { Ajv2020, type ValidateFunction } from "ajv/dist/2020.js";
import * as fc from "fast-check";
import type { Hono } from "hono";
import { generateSync } from "json-schema-faker";
import { beforeAll, expect, test } from "vitest";
import { lockService } from "../../packages/service/server/index.ts";
import { OPERATOR_KEY, send, testService } from "../../packages/service/server/test-service.ts";
import { clearBeforeRetry } from "../support/flush-database-before-retry.ts";

// Sends random requests to every API route. Each response must match the OpenAPI spec.

const RUNS = 50;

const service = testService();
let app: Hono;
let document: Document;
let operations: Operation[];
const ajv = new Ajv2020({ strict: false, validateFormats: false });

beforeAll(async () => {
  app = lockService(service.options());
  document = (await send(app, "GET", "/openapi.json")).json;
  operations = operationsOf(document);
  ajv.addSchema(JSON.parse(JSON.stringify(document), limitTo32Bits), "api");
});
clearBeforeRetry(() => service.gateway);

/** Generated clients read an integer into 32 bits unless its format is `int64`. */
function limitTo32Bits(_key: string, schema: Schema | null): unknown {
  if (![schema?.type].flat().includes("integer") || schema?.format === "int64") return schema;
  return { ...schema, exclusiveMaximum: 2 ** 31 };
}

const validators = new Map<object, ValidateFunction>();

/** Returns validation errors, or an empty string. */
function faults(schema: object, value: unknown): string {
  // References point into the document.
  const validate =
    validators.get(schema) ??
    ajv.compile(JSON.parse(JSON.stringify(schema).replaceAll('"#/', '"api#/'), limitTo32Bits));
  validators.set(schema, validate);
  return validate(value) ? "" : ajv.errorsText(validate.errors);
}

function checkResponse(operation: Operation, drawn: Drawn, response: Response, text: string): void {
  const described = operation.responses[String(response.status)];
  expect(
    described,
    `${operation.method} ${operation.path} answered ${response.status}: ${text}`,
  ).toBeDefined();
  expect(response.status, text).not.toBe(500);
  expect(response.status, text).not.toBe(503);
  const [type = ""] = (response.headers.get("content-type") ?? "").split(";");
  if (described?.content && response.status !== 204) {
    expect(Object.keys(described.content), text).toContain(type);
    const schema = described.content[type]?.schema;
    if (schema && type.endsWith("json")) expect(faults(schema, JSON.parse(text)), text).toBe("");
  } else expect(text).toBe("");
  for (const secret of [OPERATOR_KEY, "local-token"])
    expect(text + JSON.stringify([...response.headers])).not.toContain(secret);
  expect(response.headers.get("cache-control")).toBe("no-store");
  expect(response.headers.get("x-content-type-options")).toBe("nosniff");
  // The service must reject anything the spec doesn't allow.
  if (operation.bodySchema && drawn.value !== undefined && faults(operation.bodySchema, drawn.value) !== "")
    expect(response.status, `${JSON.stringify(drawn.value)} was accepted`).toBeGreaterThanOrEqual(400);
}

// The code below generates random valid and malformed requests from an OpenAPI spec.

type Schema = Record<string, unknown>;
type Content = Readonly<Record<string, { readonly schema: Schema }>>;

interface Operation {
  readonly method: string;
  readonly path: string;
  readonly parameters?: readonly { readonly name: string; readonly in: string; readonly schema: Schema }[];
  readonly bodySchema: Schema | undefined;
  /** By status. */
  readonly responses: Readonly<Record<string, { readonly content?: Content }>>;
}

interface Document {
  readonly paths: Record<string, Record<string, Operation & { readonly requestBody?: { content: Content } }>>;
  readonly components: object;
}

type Drawn = ReturnType<typeof drawRequest> extends fc.Arbitrary<infer T> ? T : never;

function operationsOf({ paths }: Document): Operation[] {
  return Object.entries(paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, { requestBody, ...described }]) => ({
      ...described,
      method: method.toUpperCase(),
      path,
      bodySchema: requestBody?.content["application/json"]?.schema,
    })),
  );
}

/** A small set of names, so requests hit the same locks. Some contain special characters. */
const NAMES = ["a/b", "a%2Fb", "%2e%2e", "\u0000", "{a}", "ａ", "a\r\nx: y", "🔒", "x".repeat(512)];
const name = fc.oneof(
  { weight: 3, arbitrary: fc.constantFrom("a", "b", "tab:1") },
  { weight: 1, arbitrary: fc.constantFrom(...NAMES) },
  { weight: 1, arbitrary: fc.string({ unit: "binary", minLength: 1, maxLength: 20 }) },
);

const strange = fc.oneof(
  fc.constantFrom<unknown>(null, true, -1, 0.5, 1e308, 2 ** 53, [], {}),
  fc.constantFrom("", "\u0000", "a\r\nb: c", "9".repeat(400)),
  fc.string({ maxLength: 30 }),
  fc.jsonValue({ maxDepth: 3 }),
);

function drawRequest(document: Document, operation: Operation, token: string) {
  return fc
    .record({
      seed: fc.nat(),
      name,
      damage: onceIn(2, fc.record({ at: fc.nat(), value: strange, extra: fc.boolean() })),
      raw: onceIn(12, fc.string({ unit: "binary", maxLength: 60 })),
      type: onceIn(15, fc.constantFrom("text/plain", "application/jsonp", "multipart/form-data")),
      authorization: onceIn(12, fc.constantFrom("", "Bearer", "Basic eDp5", "Bearer x", `Bearer ${token}x`)),
    })
    .map(({ seed, name, damage, raw, type, authorization }) => {
      const value = operation.bodySchema && damaged(instance(document, operation.bodySchema, seed), damage);
      const body = operation.bodySchema && (raw ?? JSON.stringify(value));
      const path = operation.path
        .replace("{name}", encodeURIComponent(name.toWellFormed()))
        .replace("{id}", encodeURIComponent(String(damage?.value ?? "0".repeat(12))));
      const query = new URLSearchParams();
      const headers: Record<string, string> = { authorization: authorization ?? `Bearer ${token}` };
      for (const [i, parameter] of (operation.parameters ?? []).entries()) {
        if (parameter.in === "path" || (seed >> i) % 2 === 0) continue;
        const text = String(
          damage && damage.at % 3 === i ? damage.value : instance(document, parameter.schema, seed + i),
        );
        if (parameter.in === "query") query.set(parameter.name, text);
        else if (/^[\x20-\x7e]*$/.test(text)) headers[parameter.name] = text;
      }
      if (body !== undefined) headers["content-type"] = type ?? "application/json";
      return {
        method: operation.method,
        path: query.size > 0 ? `${path}?${query}` : path,
        headers,
        body: body ?? null,
        /** The body as a value, if it is valid JSON. */
        value: raw === null && type === null ? value : undefined,
      };
    });
}

function onceIn<T>(times: number, arbitrary: fc.Arbitrary<T>): fc.Arbitrary<T | null> {
  return fc.oneof({ weight: times - 1, arbitrary: fc.constant(null) }, { weight: 1, arbitrary });
}

function instance({ components }: Document, schema: Schema, seed: number): unknown {
  const value = generateSync(
    { ...schema, components } as never,
    { seed, alwaysFakeOptionals: false } as never,
  );
  if (typeof value !== "object" || value === null) return value;
  // Do not wait for locks.
  const drawn: Record<string, unknown> = { ...value, ...("waitMs" in value && { waitMs: 0 }) };
  // Rules that the schema cannot express: only semaphores have permits, and inQueue needs attemptId and owner.
  if ("inQueue" in drawn) {
    const { permits, weight, ...mutex } = drawn;
    const claim = { attemptId: `attempt-${seed % 9}`, owner: `owner-${seed % 9}-of-a-place` };
    return { ...mutex, ...claim, kind: "mutex", steal: false };
  }
  if ("permits" in drawn) return { ...drawn, kind: "semaphore", weight: 1 };
  return drawn;
}

function damaged(value: unknown, damage: { at: number; value: unknown; extra: boolean } | null): unknown {
  if (!damage || typeof value !== "object" || value === null) return damage ? damage.value : value;
  const keys = Object.keys(value);
  const key = damage.extra ? "unknown" : (keys[damage.at % Math.max(keys.length, 1)] ?? "unknown");
  return { ...value, [key]: damage.value };
}

/** Joins a held lock's queue. Some seeds never generate a valid request that does, or one that gets a 415. */
function joinQueue(contentType = "application/json"): Drawn {
  const inQueue = { channel: `wake:${"c".repeat(22)}`, nonce: "nonce-of-the-waiter", forMs: 10_000 };
  const value = { attemptId: "attempt-that-waits", owner: "owner-that-waits", inQueue };
  const headers = { authorization: `Bearer ${OPERATOR_KEY}`, "content-type": contentType };
  return { method: "POST", path: "/v1/locks/busy/acquire", headers, body: JSON.stringify(value), value };
}

test("every response to a random request matches the OpenAPI spec", { timeout: 120_000 }, async () => {
  const statuses = new Set<number>();
  // Make some requests hit a held lock or a name already used by another kind of primitive.
  for (const name of ["a", "b", "busy"])
    await send(app, "POST", `/v1/locks/${name}/acquire`, { body: { ttlMs: 600_000 } });
  await send(app, "POST", "/v1/latches/tab:1/count-down", { body: { count: 3, keepMs: 3_600_000 } });
  for (const operation of operations)
    await fc.assert(
      fc.property(drawRequest(document, operation, OPERATOR_KEY), async (drawn) => {
        // Generating requests is slow, and some need no I/O. If they blocked the event loop for seconds, the gateway would
        // then close an idle connection just as the service reused it.
        await setImmediate();
        const { path, value: _, ...init } = drawn;
        const response = await app.request(`http://locks.example${path}`, init);
        const isStream = response.headers.get("content-type")?.startsWith("text/event-stream");
        if (isStream) await response.body?.cancel();
        const text = isStream ? "" : await response.text();
        statuses.add(response.status);
        checkResponse(operation, drawn, response, text);
      }),
      operation.path === "/v1/locks/{name}/acquire"
        ? { numRuns: RUNS + 2, examples: [[joinQueue()], [joinQueue("text/plain")]] }
        : { numRuns: RUNS },
    );
  // The random requests must cover successes and each kind of error.
  for (const status of [200, 201, 202, 204, 400, 401, 409, 415, 422]) expect([...statuses]).toContain(status);
});
