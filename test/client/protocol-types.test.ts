import { expectTypeOf, it } from "vitest";
import type * as Client from "../../packages/sdk/client/transport/protocol-types.ts";
import type * as Service from "../../packages/service/protocol/index.ts";

// `pnpm typecheck` checks these assertions.

/** Unlike plain `extends`, this also catches fields the service doesn't have. */
type Fits<From, To, Known = From, Own = To> = From extends To
  ? Exclude<keyof Own, keyof Known>
  : "does not fit";
type Sends<Body, Schema> = Fits<Body, Schema, Schema, Body>;

it("the client's request types match the service's request schemas", () => {
  expectTypeOf<Sends<Client.AcquireRequest, Service.AcquireRequest>>().toBeNever();
  expectTypeOf<Sends<Client.AcquireAllRequest, Service.AcquireAllRequest>>().toBeNever();
  expectTypeOf<Sends<Client.ExtendAllRequest, Service.ExtendAllRequest>>().toBeNever();
  expectTypeOf<Sends<Client.ReleaseAllRequest, Service.ReleaseAllRequest>>().toBeNever();
});

it("the service's response types match the types that the client expects", () => {
  expectTypeOf<Fits<Service.LeaseBody, Client.LeaseBody>>().toBeNever();
  expectTypeOf<Fits<Service.QueuedAnswer, Client.QueuedAnswer>>().toBeNever();
  expectTypeOf<Fits<Service.InspectionBody, Client.InspectionBody>>().toBeNever();
  expectTypeOf<Fits<Service.LockPageBody, Client.LockPageBody>>().toBeNever();
  expectTypeOf<Fits<Service.ProblemBody, Client.ProblemBody>>().toBeNever();
});
