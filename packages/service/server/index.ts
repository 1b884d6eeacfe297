export { lockService } from "./app/lock-service.ts";
export type { AlertsOptions, AlertWebhook } from "./options/alerts.ts";
export type {
  LockHappened,
  RefusedEvent,
  RequestEvent,
  ServiceEvent,
  TroubleEvent,
} from "./options/events.ts";
export { jsonLogs } from "./options/events.ts";
export type { JwtIssuer } from "./options/jwt.ts";
export type {
  HistoryOptions,
  LockNode,
  LockServiceOptions,
  NodesOptions,
  Principal,
} from "./options/options.ts";
export { misconfigured, Problem, type ProblemExtras } from "./problem.ts";
export { optionsFromVariables, type ServiceVariables } from "./variables/index.ts";
