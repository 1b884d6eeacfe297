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
