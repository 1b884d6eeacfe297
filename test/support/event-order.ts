import { setTimeout as sleep } from "node:timers/promises";

/**
 * Records event order. Node fires timers in deadline order even when they're late, so a test on a busy machine can
 * check that an event precedes an expiration by comparing it with a timer set for that time.
 */
export class EventOrder {
  readonly events: string[] = [];

  record(event: string): void {
    this.events.push(event);
  }

  async after(ms: number, event: string): Promise<void> {
    await sleep(ms);
    this.record(event);
  }
}

/** A promise that a test resolves with `open`. */
export interface Gate {
  readonly opened: Promise<void>;
  open(): void;
}

export function gate(): Gate {
  const { promise: opened, resolve: open } = Promise.withResolvers<void>();
  return { opened, open };
}
