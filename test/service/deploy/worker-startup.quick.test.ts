import { RegExpRouter } from "hono/router/reg-exp-router";
import { TrieRouter } from "hono/router/trie-router";
import { expect, it, onTestFinished, vi } from "vitest";
import worker from "../../../apps/worker/src/index.ts";

it("the Worker adds no routes to a router in its first request, which has a CPU limit", async () => {
  const spies = [RegExpRouter, TrieRouter].map(({ prototype }) => vi.spyOn(prototype, "add"));
  onTestFinished(() => void vi.restoreAllMocks());
  const response = await worker.fetch(new Request("https://locks.example/livez"), {});
  expect(response.status).toBe(200);
  for (const add of spies) expect(add).not.toHaveBeenCalled();
});
