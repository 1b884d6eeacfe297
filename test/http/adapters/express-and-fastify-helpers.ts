import { expect } from "vitest";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { headersForAnn } from "../payment-app.ts";

// Helpers shared by the Express and Fastify tests.

export interface Options {
  readonly timeoutMs?: number;
  readonly key?: () => undefined;
  readonly scope?: () => string;
  readonly remember?: (response: Pick<Response, "ok" | "status">) => boolean;
}

const scope = () => "ann";

/** Options that make a retry wait for the first request. */
export const optionsWith = (options: Options) => ({
  store: memoryStore(),
  scope,
  waitMs: 10_000,
  ...options,
});
/** Mimics an error from the http-errors package. */
export const httpError = (statusCode: number) => Object.assign(new Error("no"), { statusCode, expose: true });
export const nonHttpError = (statusCode: number) => Object.assign(new Error("no"), { statusCode });

/** Returns a function that sends the same request on every call and summarizes the response. */
export function createCaller(url: string): (init?: RequestInit) => Promise<string> {
  const headers = headersForAnn();
  return async (init) => {
    const response = await fetch(url, { method: "POST", headers, body: "{}", ...init });
    expect(response.headers.get("access-control-allow-origin")).toBe("*");
    return summarize(response);
  };
}

/** Returns what the caller sees, such as `201 paid replayed` or `409 in-progress`. */
export async function summarize(response: Response): Promise<string> {
  const isProblem = response.headers.get("content-type") === "application/problem+json";
  const summary = isProblem ? (await response.json()).code : await response.text();
  return `${response.status} ${summary}${response.headers.has("idempotent-replayed") ? " replayed" : ""}`;
}
