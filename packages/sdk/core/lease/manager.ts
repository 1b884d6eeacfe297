import type { RunInBackground } from "../background-work.ts";
import type { Clock, Deadline } from "../clock.ts";
import type { Emit } from "../events.ts";
import { captureAsyncContext, type RunInAsyncContext } from "../request-scope.ts";
import { createTaskScheduler } from "./background-task-scheduler.ts";
import type { LeaseManagerCommands } from "./extend.ts";
import type { LeaseInfo } from "./lease-info.ts";
import { type LeaseOrigin, LeaseState } from "./lease-state.ts";
import { type CleanUp, createCleanUp } from "./orphan-cleanup.ts";
import { LeaseRenewer } from "./renewal-sender.ts";

export class LeaseManager {
  readonly clock: Clock;
  readonly emit: Emit;
  readonly commands: LeaseManagerCommands;
  readonly background: RunInBackground;
  readonly renewer: LeaseRenewer;
  readonly cleanUp: CleanUp;
  readonly leases: Set<LeaseState> = new Set();
  /** Number of pending releases, including background ones. */
  openReleases = 0;
  onHandOver: ((leaseInfo: LeaseInfo) => void) | undefined;

  /** @param runInSharedContext - The context for work involving multiple leases. */
  constructor(
    clock: Clock,
    emit: Emit,
    commands: LeaseManagerCommands,
    background: RunInBackground,
    runInSharedContext: RunInAsyncContext = captureAsyncContext(),
  ) {
    this.clock = clock;
    this.emit = emit;
    this.commands = commands;
    this.background = background;
    // Use separate schedulers so that after an outage, renewals don't wait behind the cleanup of failed calls.
    const newScheduler = () =>
      createTaskScheduler(clock, runInSharedContext, (name) => commands.slotOf(name));
    this.renewer = new LeaseRenewer({ clock, emit, commands, background }, newScheduler());
    this.cleanUp = createCleanUp({
      clock,
      background,
      together: commands.cancelAll,
      scheduler: newScheduler(),
    });
  }

  track(leaseInfo: LeaseInfo, deadline: Deadline, origin: LeaseOrigin): LeaseState {
    const lease = new LeaseState(this.clock, this.emit, leaseInfo, deadline, origin);
    this.leases.add(lease);
    lease.onEnd(() => this.leases.delete(lease));
    return lease;
  }

  /** Excludes any leases that another process may have adopted. */
  ownLeases(): LeaseState[] {
    return [...this.leases].filter(({ isHandedOver }) => !isHandedOver);
  }
}
