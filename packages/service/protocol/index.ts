export { createKeyBody, keyInfo, me, scope, tenant } from "./accounts.ts";
export { acquireAllBody, acquireBody } from "./acquire.ts";
export { LIMITS, lockName, prefix, token } from "./common-schemas.ts";
export { lockEvent } from "./history.ts";
export { problem } from "./routes/helpers.ts";
export { routes, scopeOf } from "./routes/index.ts";
export type { FieldError, LockEventBody, ProblemBody, ProblemCode, Scope } from "./shared-types.ts";
export { PROBLEMS } from "./shared-types.ts";
export type * from "./types.ts";
