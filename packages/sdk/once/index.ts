export type { Closable } from "../runs/closing.ts";
export { type CreateOnceOptions, createOnce, createOnceOver, type Once } from "./create-once.ts";
export type { OnceOptions, SkippingOnceOptions } from "./options.ts";
export type { OnceOutcome, OnceRun, OnceSkipped, OnceState } from "./outcome.ts";
export type { ForgetOptions } from "./peek-and-forget.ts";
