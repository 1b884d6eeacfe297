import type { OpenAPIHono, RouteConfig, z } from "@hono/zod-openapi";
import type { Context } from "hono";
import type { routes } from "../../protocol/index.ts";
import type { LockServiceOptions, Principal } from "../options/options.ts";
import type { CommandBatch } from "./command-batch.ts";
import type { Service } from "./service-state.ts";

export interface ServiceEnv {
  Variables: {
    service: Service;
    /** This request's options. Their callbacks may be specific to the request. */
    options: LockServiceOptions;
    principal: Principal;
    /** From `performance.now()`, because the wall clock can jump. */
    arrivedAt: number;
    name?: string;
    /** Whether the request only renewed leases that this instance had renewed before. */
    onlyRenews?: boolean;
    batch?: CommandBatch;
    /** The API route's path pattern, if the request path didn't match it directly. */
    route?: string;
  };
}

export type ServiceApp = OpenAPIHono<ServiceEnv>;
export type ServiceContext = Context<ServiceEnv>;

export type Route = RouteConfig & {
  request?: {
    params?: z.ZodType;
    query?: z.ZodType;
    body?: { content: { "application/json"?: { schema: z.ZodType } } };
  };
};
type OutputOf<T> = T extends z.ZodType ? z.output<T> : undefined;
type BodyOf<T> = T extends { content: { "application/json": { schema: infer S } } } ? OutputOf<S> : undefined;

export interface HandlerInput<R extends Route> {
  readonly params: OutputOf<NonNullable<R["request"]>["params"]>;
  readonly query: OutputOf<NonNullable<R["request"]>["query"]>;
  readonly body: BodyOf<NonNullable<R["request"]>["body"]>;
}

export type Handler<Name extends keyof typeof routes> = (
  c: ServiceContext,
  input: HandlerInput<(typeof routes)[Name]>,
) => Response | Promise<Response>;
export type Handlers = { readonly [Name in keyof typeof routes]: Handler<Name> };
