export { createKeyBody, keyInfo, me, scope, tenant } from "./account-schemas.ts";
export { acquireAllBody, acquireBody } from "./acquire-schemas.ts";
export { LIMITS, lockName, prefix, token } from "./common-schemas.ts";
export { lockEvent } from "./history-schemas.ts";
export type * from "./request-response-types.ts";
export { routes, scopeOf } from "./routes/index.ts";
export { problem } from "./routes/route-builders.ts";
export type { FieldError, LockEventBody, ProblemBody, ProblemCode, Scope } from "./shared-types.ts";
export { PROBLEMS } from "./shared-types.ts";
