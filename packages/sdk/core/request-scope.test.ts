import { afterEach, expect, it, vi } from "vitest";
import { perRequest } from "./request-scope.ts";

afterEach(() => void vi.unstubAllGlobals());

/**
 * Emulates workerd, where only the request that created a socket can access it. Returns a function that switches
 * requests.
 */
function inWorkerd(): (request: number) => void {
  let current = 0;
  class Pair {
    readonly 0: object;
    constructor() {
      const mine = current;
      this[0] = {
        get readyState() {
          if (current !== mine) throw new Error("Cannot perform I/O on behalf of a different request.");
          return 1;
        },
      };
    }
  }
  vi.stubGlobal("WebSocketPair", Pair);
  return (request) => {
    current = request;
  };
}

it("perRequest gives each Worker request its own value, even if requests interleave", () => {
  const go = inWorkerd();
  const own = perRequest(() => ({}));
  const values = [0, 1, 2].map((request) => {
    go(request);
    return own();
  });
  expect(new Set(values).size).toBe(3);
  for (const request of [2, 0, 1, 0]) {
    go(request);
    expect(own()).toBe(values[request]);
  }
});

it("perRequest discards the values of old requests", () => {
  const go = inWorkerd();
  const own = perRequest(() => ({}));
  const first = own();
  for (const request of [1, 2, 3, 4]) {
    go(request);
    own();
  }
  go(0);
  expect(own()).not.toBe(first);
});
