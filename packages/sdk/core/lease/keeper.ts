import type { Background } from "../background.ts";
import type { Clock, Deadline } from "../clock.ts";
import type { Emit } from "../events.ts";
import { captureContext, type InContext } from "../request-scope.ts";
import { type CleanUp, createCleanUp } from "./clean-up.ts";
import type { KeeperCommands } from "./extend.ts";
import { type LeaseOrigin, LeaseState } from "./lease-state.ts";
import { Renewer } from "./renewer.ts";
import { createScheduler } from "./scheduler.ts";
import type { LeaseTerms } from "./terms.ts";

/** What the leases of one client share. */
export class LeaseKeeper {
  readonly clock: Clock;
  readonly emit: Emit;
  readonly commands: KeeperCommands;
  readonly background: Background;
  readonly renewer: Renewer;
  readonly cleanUp: CleanUp;
  /** The leases that have not ended. */
  readonly leases: Set<LeaseState> = new Set();
  /** The number of releases that are not finished, including those in the background. */
  openReleases = 0;
  /** Called when the JSON of a lease is taken. */
  onHandOver: ((terms: LeaseTerms) => void) | undefined;

  /** @param shared - the context for work that concerns several leases. */
  constructor(
    clock: Clock,
    emit: Emit,
    commands: KeeperCommands,
    background: Background,
    shared: InContext = captureContext(),
  ) {
    this.clock = clock;
    this.emit = emit;
    this.commands = commands;
    this.background = background;
    // One for each, so that after an outage no renewal waits for the cleanup of the calls that failed in it.
    const scheduler = () => createScheduler(clock, shared, (name) => commands.slotOf(name));
    this.renewer = new Renewer({ clock, emit, commands, background }, scheduler());
    this.cleanUp = createCleanUp({ clock, background, together: commands.cancelAll, scheduler: scheduler() });
  }

  /** Creates the state of a new lease, and keeps track of it until it ends. */
  track(terms: LeaseTerms, deadline: Deadline, origin: LeaseOrigin): LeaseState {
    const lease = new LeaseState(this.clock, this.emit, terms, deadline, origin);
    this.leases.add(lease);
    lease.onEnd(() => this.leases.delete(lease));
    return lease;
  }

  /** The leases that the client may give up: all except those that another process may have adopted. */
  ownLeases(): LeaseState[] {
    return [...this.leases].filter(({ isHandedOver }) => !isHandedOver);
  }
}
