import { expect } from "vitest";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { byAnn } from "../app.ts";

// What the tests of Express and of Fastify share.

export interface Options {
  readonly timeoutMs?: number;
  readonly key?: () => undefined;
}

/** A retry waits for the first request. */
export const optionsWith = (options: Options) => ({ store: memoryStore(), waitMs: 10_000, ...options });
/** Like an error of the package http-errors. */
export const httpError = (statusCode: number) => Object.assign(new Error("no"), { statusCode, expose: true });
export const otherError = (statusCode: number) => Object.assign(new Error("no"), { statusCode });

/** Returns a function that sends one request again and again, and describes the response. */
export function callerOf(url: string): (init?: RequestInit) => Promise<string> {
  const headers = byAnn();
  return async (init) => {
    const response = await fetch(url, { method: "POST", headers, body: "{}", ...init });
    expect(response.headers.get("access-control-allow-origin")).toBe("*");
    const isProblem = response.headers.get("content-type") === "application/problem+json";
    const said = isProblem ? (await response.json()).code : await response.text();
    return `${response.status} ${said}${response.headers.has("idempotent-replayed") ? " replayed" : ""}`;
  };
}
