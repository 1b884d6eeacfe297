import { expect, it } from "vitest";
import { createLocks, quorumStore, restStore } from "../index.ts";

it.each([
  { error: "ERR max requests limit exceeded. Limit: 500000, Usage: 500000", reason: "quota" },
  { error: "OOM command not allowed when used memory > 'maxmemory'.", reason: "out-of-memory" },
])(
  "a quorum store's error keeps the reason $reason if every node rejects the request for that reason",
  async ({ error, reason }) => {
    const fetch = async () => Response.json({ error }, { status: 400 });
    const nodes = ["a", "b", "c"].map((host) =>
      restStore({ url: `https://${host}.test`, token: "t", fetch }),
    );
    const locks = createLocks({ store: quorumStore(nodes) });
    await expect(locks.tryAcquire("x")).rejects.toMatchObject({ code: "refused", reason, lock: "x" });
  },
);

it("a quorum store's error leaves out the message of a custom store's error, which may contain a secret", async () => {
  const unreachable = ["a", "b"].map((host) =>
    restStore({ url: `https://${host}.test`, token: "t", fetch: () => new Promise(() => {}) }),
  );
  const custom = { run: () => Promise.reject(new Error("can't reach redis://ann:hunter2@db")) };
  const locks = createLocks({ store: quorumStore([custom, ...unreachable], { nodeTimeoutMs: 10 }) });
  const { message } = await locks.inspect("x").catch((error) => error);
  expect(message).toContain("node-1");
  expect(message).not.toContain("hunter2");
});
