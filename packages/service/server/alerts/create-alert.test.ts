import { expect, test } from "vitest";
import { createAlert } from "./create-alert.ts";
import { lostLeaseProblem } from "./describe-problems.ts";

test("a grouped alert counts every lease if an entry stands for several", () => {
  const loss = { id: "1-0", at: 1, type: "expired", actor: "web" } as const;
  const problems = [
    { ...loss, name: "pool", leaseCount: 250 },
    { ...loss, name: "pay" },
  ].map(lostLeaseProblem);
  const { text } = createAlert(problems, undefined, { dashboardUrl: "http://127.0.0.1/", webhooks: [] });
  expect(text).toBe("251 leases expired, were lost, or were force-released: pool, pay.");
});
