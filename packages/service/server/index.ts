export { lockService } from "./app/lock-service.ts";
export type { AlertsOptions, AlertWebhook } from "./options/alerts.ts";
export type { JwtIssuer } from "./options/jwt-issuers.ts";
export type {
  HistoryOptions,
  LockNode,
  LockServiceOptions,
  NodesOptions,
  Principal,
} from "./options/options.ts";
export type {
  LockHappened,
  RefusedEvent,
  RequestEvent,
  ServiceEvent,
  TroubleEvent,
} from "./options/service-events.ts";
export { jsonLogs } from "./options/service-events.ts";
export { misconfigured, Problem, type ProblemExtras } from "./problem-response.ts";
export { optionsFromVariables, type ServiceVariables } from "./variables/index.ts";
