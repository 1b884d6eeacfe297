import { describe } from "vitest";
import { createLocks, restStore } from "../../packages/sdk/core/index.ts";
import { createOnce, type Once } from "../../packages/sdk/once/index.ts";
import { type Fixture, onEveryEngine, TOKEN } from "../support/fixture.ts";

/**
 * Runs the tests for both ways `once` accesses its records: piggybacked on lock requests, and in separate requests, as
 * with the lock service. `connect` creates a client that simulates a separate process.
 */
export function inBothRequestModes(title: string, tests: (connect: () => Once, f: Fixture) => void): void {
  onEveryEngine(title, (f) => {
    const store = () => restStore({ url: f.gateway.url, token: TOKEN });
    describe("with combined requests", () => tests(() => createOnce({ store: store() }), f));
    describe("with separate requests", () =>
      tests(() => createOnce({ store: store(), locks: createLocks({ store: store() }) }), f));
  });
}

/** A function that takes long enough for other calls to arrive and wait. */
export function delayed<T>(fn: () => T): () => Promise<T> {
  return () => new Promise((resolve) => setTimeout(resolve, 300)).then(fn);
}
