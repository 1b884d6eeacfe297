import type { z } from "@hono/zod-openapi";
import { Validator } from "@seriousme/openapi-schema-validator";
import { Hono } from "hono";
import { beforeAll, expect, test } from "vitest";
import { problem, routes } from "../protocol/index.ts";
import { lockService } from "./index.ts";
import { expectProblem, testApp } from "./test-service.ts";

const service = testApp();
// biome-ignore lint/suspicious/noExplicitAny: read as JSON
let document: any;

beforeAll(async () => {
  document = (await service.call("GET", "/openapi.json", undefined, { authorization: "" })).json;
});

test("/openapi.json is a valid OpenAPI 3.1 document", async () => {
  expect(document.openapi).toBe("3.1.0");
  expect(Object.keys(document.components.securitySchemes)).toEqual(["key", "jwt"]);
  expect(await new Validator().validate(structuredClone(document))).toMatchObject({ valid: true });
});

test("the OpenAPI document describes exactly the protocol's routes, and the service serves each one", async () => {
  const described = Object.values<object>(document.paths).flatMap(Object.keys);
  expect(described).toHaveLength(Object.keys(routes).length);
  // Client generators rely on operation IDs.
  expect(new Set(Object.values(routes).map(({ operationId }) => operationId)).size).toBe(described.length);
  for (const { method, path, summary, operationId } of Object.values(routes)) {
    expect(operationId).toMatch(/^[a-z][A-Za-z]+$/);
    expect(document.paths[path]?.[method]).toMatchObject({ summary, operationId });
    const answer = await service.call("PATCH", path.replace(/\{\w+\}/, "x"));
    expectProblem(answer, 405, "method-not-allowed");
    expect(answer.headers.get("allow")?.split(", ")).toContain(method.toUpperCase());
  }
});

test("all OpenAPI examples match their schemas, and all references resolve", () => {
  const text = JSON.stringify(document);
  for (const [, section = "", name = ""] of text.matchAll(/"#\/components\/(\w+)\/([\w-]+)"/g))
    expect(document.components[section], `${section}/${name}`).toHaveProperty([name]);
  for (const { value } of Object.values<{ value: unknown }>(document.components.examples))
    expect(problem.safeParse(value)).toMatchObject({ success: true });
  const shown = Object.values(routes).flatMap((route) => {
    const media = document.paths[route.path][route.method].requestBody?.content["application/json"];
    const { example } = document.components.schemas[media?.schema.$ref?.split("/").at(-1)] ?? {};
    if (example === undefined) return [];
    const { body } = (route as { request: { body: { content: Record<string, { schema: z.ZodType }> } } })
      .request;
    return [body.content["application/json"]?.schema.safeParse(example).success];
  });
  expect(shown.length).toBeGreaterThanOrEqual(5);
  expect(shown).not.toContain(false);
});

test("the OpenAPI server URL is the service's base path, even when mounted in another app", async () => {
  expect(document.servers).toEqual([{ url: "/" }]);
  const outer = new Hono().route("/team/locks", lockService(service.options()));
  const below = await (await outer.request("/team/locks/openapi.json")).json();
  expect(below).toMatchObject({ servers: [{ url: "/team/locks" }] });
  expect((await outer.request("/team/locks/healthz")).status).toBe(200);
  expect((await outer.request("/team/locks/v1/locks/x")).status).toBe(401);
  expect((await outer.request("/elsewhere")).status).toBe(404);
});

/** Every schema in the document that has this type. */
function schemasOfType(type: string, node: unknown = document): Record<string, unknown>[] {
  if (typeof node !== "object" || node === null) return [];
  const schema = node as Record<string, unknown>;
  const nestedSchemas = Object.values(schema).flatMap((value) => schemasOfType(type, value ?? null));
  return [schema.type].flat().includes(type) ? [schema, ...nestedSchemas] : nestedSchemas;
}

test("the OpenAPI document has no floating-point numbers, which would round a fencing token", () => {
  expect(schemasOfType("number")).toEqual([]);
});

test("an OpenAPI integer is marked int64 unless its maximum fits in 32 bits", () => {
  const integers = schemasOfType("integer");
  const fitsIn32Bits = ({ maximum }: Record<string, unknown>) => Number(maximum) < 2 ** 31;
  expect(integers.filter((schema) => (schema.format === "int64") === fitsIn32Bits(schema))).toEqual([]);
  expect(new Set(integers.map(({ format }) => format))).toEqual(new Set(["int64", undefined]));
});

test.each([
  ["GET", "/v1/history?limit=", 1000, undefined],
  ["GET", "/v1/overview?minutes=", 1440, undefined],
  [
    "POST",
    "/v1/leases/extend?maxFence=",
    Number.MAX_SAFE_INTEGER,
    { leases: [{ name: "a", owner: "an-owner", attemptId: "an-attempt", ttlMs: 1000 }] },
  ],
])("%s %s accepts any spelling of an integer from 1 to %d", async (method, path, max, body) => {
  const statusOf = async (value: string | number) => (await service.call(method, path + value, body)).status;
  for (const value of [1, max, "5.0", "1e2", "0x10", "%205"])
    expect(await statusOf(value), `${value}`).toBe(200);
  for (const value of [0, max + 1, 1.5, "", "five", "Infinity"])
    expect(await statusOf(value), `${value}`).toBe(422);
});
