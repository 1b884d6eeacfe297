import { type Mock, vi } from "vitest";
import { instant, leaseValidityMs, systemClock } from "../clock.ts";
import type { LeaseCommands } from "../commands/lease-commands.ts";
import { HoldfastError } from "../errors.ts";
import type { LockEvent } from "../events.ts";
import type { RunOptions } from "../store/store.ts";
import { createTimerCountingClock } from "../test-clock.ts";
import { type HeldLease, startLease } from "./held-lease.ts";
import type { LeaseInfo } from "./lease-info.ts";
import { LeaseManager } from "./manager.ts";

/** A client's leases with mocked commands, for use with Vitest's fake timers. */
export interface LeaseFixture {
  readonly manager: LeaseManager;
  readonly extend: Mock<LeaseCommands["extend"]>;
  readonly release: Mock<LeaseCommands["release"]>;
  readonly events: LockEvent[];
  readonly work: Promise<unknown>[];
  hold(ttlMs: number, infoOverrides?: Partial<LeaseInfo> & { maxHoldMs?: number }): HeldLease;
}

export const neverSettles = (): Promise<never> => new Promise(() => {});

export async function rejectAfterTimeout(_: unknown, ...otherArgs: unknown[]): Promise<never> {
  const { budgetMs = 0 } = otherArgs.at(-1) as RunOptions;
  await new Promise((resolve) => setTimeout(resolve, budgetMs));
  throw new HoldfastError("unavailable", "no answer");
}

let clock = createTimerCountingClock();

/** Counts the latest fixture's pending timers. A global count could include an earlier test file's timers. */
export const countPendingTimers = (): number => clock.pending;

export function createLeaseFixture(): LeaseFixture {
  clock = createTimerCountingClock();
  const events: LockEvent[] = [];
  const backgroundWork: Promise<unknown>[] = [];
  const extend = vi.fn<LeaseCommands["extend"]>(async (leases, { onSend }) => {
    onSend?.();
    return leases.map(({ ttlMs }) => ttlMs);
  });
  const release = vi.fn<LeaseCommands["release"]>(async () => true);
  const commands = { extend, release, slotOf: () => 0 } as Partial<LeaseCommands> as LeaseCommands;
  const manager = new LeaseManager(
    clock,
    (event) => void events.push(event),
    commands,
    (promise) => void backgroundWork.push(promise),
  );
  let leaseCount = 0;
  return {
    manager,
    extend,
    release,
    events,
    work: backgroundWork,
    hold(ttlMs, { maxHoldMs = 0, ...infoOverrides } = {}) {
      const leaseNumber = ++leaseCount;
      return startLease(
        manager,
        {
          names: [`lease-${leaseNumber}`],
          kind: "mutex",
          weight: 1,
          mode: "exclusive",
          claim: { attempt: `attempt-${leaseNumber}`, owner: `owner-${leaseNumber}` },
          fences: [leaseNumber],
          metadata: undefined,
          ttlMs,
          acquiredAt: 0,
          ...infoOverrides,
        },
        { from: instant(systemClock), ms: leaseValidityMs(ttlMs) },
        { maxHoldMs },
      );
    },
  };
}
