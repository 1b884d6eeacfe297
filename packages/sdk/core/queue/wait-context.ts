import type { Clock } from "../clock.ts";
import type { LeaseCommands } from "../commands/lease-commands.ts";
import type { Emit } from "../events.ts";
import type { LeaseManager } from "../lease/manager.ts";
import type { WakeUpStream } from "./wake-up-stream.ts";

/** State shared by a client's calls. In a Worker, it's scoped to one request. */
export interface WaitContext<Commands extends LeaseCommands = LeaseCommands> {
  readonly clock: Clock;
  readonly emit: Emit;
  readonly commands: Commands;
  readonly manager: LeaseManager;
  /** Lock names this client is waiting for. */
  readonly awaitedNames: Set<string>;
  /** When a call last found the store down, unless a call has had a reply since. See `OutageDetector`. */
  readonly health: { downAt?: number | undefined };
  readonly wakeUps: WakeUpStream;
  /** This client's notification channel, or `undefined` if it can't subscribe. */
  readonly channel: string | undefined;
  /** Fixed owner token, set when acting on behalf of another client. If unset, each attempt generates its own. */
  readonly owner: string | undefined;
}
