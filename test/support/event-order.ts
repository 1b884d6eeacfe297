import { setTimeout as sleep } from "node:timers/promises";

/**
 * Records event order. Node fires timers in deadline order even when they're late, so a test on a busy machine can
 * check that an event precedes an expiration by comparing it with a timer set for that time.
 */
export class Order {
  readonly happened: string[] = [];

  note(what: string): void {
    this.happened.push(what);
  }

  async after(ms: number, what: string): Promise<void> {
    await sleep(ms);
    this.note(what);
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
