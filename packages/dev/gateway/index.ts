export { EngineUnavailableError } from "./engine/redis-connection.ts";
export type { Fault, FaultAction, FaultRequest } from "./execution/fault.ts";
export type { FaultControl } from "./execution/fault-registry.ts";
export type { MeterReading } from "./execution/usage-meter.ts";
export { type Gateway, startGateway } from "./gateway.ts";
export type { GatewayOptions, GatewayToken, TokenAccess } from "./options.ts";
export type { ScriptRun } from "./scripts/lua-fault-wrapper.ts";
