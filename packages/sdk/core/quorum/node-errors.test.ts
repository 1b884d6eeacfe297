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
