import type { OpenAPIHono, RouteConfig, z } from "@hono/zod-openapi";
import type { Context } from "hono";
import type { routes } from "../../protocol/index.ts";
import type { LockServiceOptions, Principal } from "../options/options.ts";
import type { Batch } from "./batch.ts";
import type { Service } from "./service.ts";

export interface ServiceEnv {
  Variables: {
    service: Service;
    /** The options of this request. Functions among them may belong to the request. */
    options: LockServiceOptions;
    principal: Principal;
    /** By `performance.now()`, since the wall clock can be set. */
    arrivedAt: number;
    name?: string;
    /** Whether the request has only renewed leases that this instance had renewed before. */
    onlyRenews?: boolean;
    batch?: Batch;
    /** The path of the protocol's route, if the path does not match it. */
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
type Of<T> = T extends z.ZodType ? z.output<T> : undefined;
type BodyOf<T> = T extends { content: { "application/json": { schema: infer S } } } ? Of<S> : undefined;

export interface Input<R extends Route> {
  readonly params: Of<NonNullable<R["request"]>["params"]>;
  readonly query: Of<NonNullable<R["request"]>["query"]>;
  readonly body: BodyOf<NonNullable<R["request"]>["body"]>;
}

export type Handler<Name extends keyof typeof routes> = (
  c: ServiceContext,
  input: Input<(typeof routes)[Name]>,
) => Response | Promise<Response>;
export type Handlers = { readonly [Name in keyof typeof routes]: Handler<Name> };
