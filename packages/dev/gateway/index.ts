export { EngineUnavailableError } from "./engine/connection.ts";
export type { Fault, FaultAction, FaultControl, FaultRequest } from "./execution/faults.ts";
export type { MeterReading } from "./execution/meter.ts";
export { type Gateway, startGateway } from "./gateway.ts";
export type { GatewayOptions, GatewayToken, TokenAccess } from "./options.ts";
export type { ScriptRun } from "./scripts/fault-wrapper.ts";
