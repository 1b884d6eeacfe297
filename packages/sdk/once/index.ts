export type { Closable } from "../runs/graceful-shutdown.ts";
export { type CreateOnceOptions, createOnce, createOnceOver, type Once } from "./create-once.ts";
export type { OnceOptions, SkippingOnceOptions } from "./options.ts";
export type { OnceOutcome, OnceRun, OnceSkipped, OnceState } from "./outcome-types.ts";
export type { ForgetOptions } from "./peek-and-forget.ts";
