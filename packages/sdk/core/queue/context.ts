import type { Clock } from "../clock.ts";
import type { LeaseCommands } from "../commands/lease-commands.ts";
import type { Emit } from "../events.ts";
import type { LeaseKeeper } from "../lease/keeper.ts";
import type { WakeUps } from "./wake-ups.ts";

/** What the calls of one client share. In a Worker, those of one request. */
export interface WaitContext<Commands extends LeaseCommands = LeaseCommands> {
  readonly clock: Clock;
  readonly emit: Emit;
  readonly commands: Commands;
  readonly keeper: LeaseKeeper;
  /** The names that calls of this client are waiting for. */
  readonly awaited: Set<string>;
  readonly wakeUps: WakeUps;
  /** The channel for this client's notifications; `undefined` if it cannot subscribe. */
  readonly channel: string | undefined;
  /** The owner token of all attempts, if the client acts for somebody else. Otherwise each attempt draws its own. */
  readonly owner: string | undefined;
}
