import { beforeAll, describe, expect, it } from "vitest";

describe("summary", () => {
  describe("broken setup", () => {
    beforeAll(() => Promise.reject(new Error("no server\nmore details")));
    it.each([1, 2])("never starts %i", () => expect.unreachable());
  });

  it("always throws", () => Promise.reject(new Error("wrong result")));

  let attempts = 0;
  it("is flaky", () => expect(++attempts).toBeGreaterThan(1));
});
