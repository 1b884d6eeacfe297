import type { Store } from "../../../packages/sdk/core/index.ts";
import { gate } from "../../support/event-order.ts";
import type { Features, Stack } from "./stacks.ts";

/** What happens to a request. A slow handler keeps working until the test lets it finish. */
export type Fate = "succeeds" | "is slow" | "throws" | "fails to commit";

export type Send = (init: RequestInit) => Promise<Response>;

export interface Adapter extends Features {
  /** Builds the app for one attempt. Anything that must be closed goes in `resources`. */
  start(stack: Stack, attempt: Attempt, resources: AsyncDisposableStack): Send | Promise<Send>;
}

/** One request's view of the app. Each attempt gets its own app, so that only a slow one can time out. */
export class Attempt {
  readonly store: Store;
  /** For timeouts that need a real timer. */
  readonly timeoutMs: number;
  readonly mayFinish = gate();
  runs = 0;
  isRolledBack = false;
  readonly #fate: Fate;
  readonly #timeUp = gate();

  constructor(store: Store, fate: Fate) {
    this.store = store;
    this.#fate = fate;
    this.timeoutMs = fate === "is slow" ? 25 : 600_000;
  }

  /** Handwritten timeouts wait for this instead of a timer. */
  get timeUp(): Promise<void> {
    return this.#timeUp.opened;
  }

  wrapperOptions({ hasTimeoutMs }: Stack) {
    return { store: this.store, scope: () => "ann", ...(hasTimeoutMs && { timeoutMs: this.timeoutMs }) };
  }

  /** The handler's work. */
  async work({ hasTransactionInHandler }: Stack): Promise<void> {
    this.runs++;
    if (this.#fate === "is slow") {
      setImmediate(this.#timeUp.open);
      await this.mayFinish.opened;
    }
    if (hasTransactionInHandler) this.endTransaction(this.#fate !== "throws");
    if (this.#fate === "throws") throw new Error("the work failed");
  }

  /** Commits a success, and rolls back anything else. Throws if the commit fails. */
  endTransaction(isSuccess: boolean): void {
    this.isRolledBack ||= !isSuccess || this.#fate === "fails to commit";
    if (isSuccess && this.#fate === "fails to commit") throw new Error("the commit failed");
  }

  /** Runs `fn` in a transaction, which also rolls back if `fn` throws. */
  async inTransaction<T>(fn: () => Promise<T>, isSuccess: (result: T) => boolean): Promise<T> {
    const result = await fn().catch((error: unknown) => {
      this.endTransaction(false);
      throw error;
    });
    this.endTransaction(isSuccess(result));
    return result;
  }

  throwWhenTimeIsUp(): Promise<never> {
    return this.timeUp.then(() => Promise.reject(new Error("too slow")));
  }
}
