import { expect } from "vitest";
import { voteScript } from "../../../packages/sdk/core/commands/scripts.generated.ts";
import { storeCommands } from "../../../packages/sdk/cron/index.ts";
import { runsScript } from "../../cron/client-helpers.ts";
import { LOAD_OPTIONS, OPERATOR_KEY, quickTest as test, WAIT_OPTIONS } from "./browser-and-worker-fixture.ts";

// Screens must not claim what they couldn't check, or keep a claim that has stopped being true.

/** The service retries a stopped database before it responds. */
const OUTAGE_WAIT_OPTIONS = { timeout: 30_000 };

test("a quorum's lock can be opened by name and released while the main database is down", async ({
  scene,
  visit,
  page,
}) => {
  await using quorum = await scene.startQuorumService({ isFirstNodeMain: true });
  const { status } = await quorum.call("POST", "/v1/locks/q3/acquire", { ttlMs: 60_000, waitMs: 0 });
  expect(status).toBe(200);
  await visit.signIn({ at: quorum.url });
  await page.locator("table.locks").getByText("q3").waitFor();
  await quorum.nodes[0].close();

  const link = page.getByRole("link", { name: "View q3" });
  await page.getByLabel("Name contains").fill("q3");
  await link.waitFor(OUTAGE_WAIT_OPTIONS);
  await page.getByLabel("Name contains").clear();
  await page.getByText("type its full name").waitFor(OUTAGE_WAIT_OPTIONS);
  await page.getByLabel("Name starts with").fill("q3");
  await link.click(OUTAGE_WAIT_OPTIONS);

  const events = page.getByRole("region", { name: "Events" });
  await events.getByRole("alert").waitFor(OUTAGE_WAIT_OPTIONS);
  expect(await events.textContent()).not.toContain("no history");
  expect(await page.getByRole("img", { name: /^Timeline/ }).getAttribute("aria-label")).not.toContain(
    "0 lost",
  );
  await page.getByRole("button", { name: "Force release…" }).click();
  await page.getByRole("dialog").getByText("this release may not be recorded").waitFor();
  expect(await page.getByRole("dialog").textContent()).not.toContain("stored in the audit log");
  await visit.checkView("force-release-in-outage");
  await page.getByRole("dialog").getByRole("button", { name: "Force release" }).click();
  await page.getByText("Lock released.").waitFor(OUTAGE_WAIT_OPTIONS);
});

test("a quorum's last fencing token is the holder's, and unknown once it's free, if a node missed the grant and another is down", async ({
  scene,
  visit,
  page,
}) => {
  await using quorum = await scene.startQuorumService();
  const [, absentNode, votingNode] = quorum.nodes;
  // The service retries a vote after it has responded, so keep dropping them.
  absentNode.faults.inject({
    action: "drop-request",
    times: Number.POSITIVE_INFINITY,
    when: ({ commands }) => runsScript(voteScript)(commands, 0),
  });
  const { lease } = (await quorum.call("POST", "/v1/locks/q6/acquire", { ttlMs: 60_000, waitMs: 10_000 }))
    .json;
  await votingNode.close();
  await visit.signIn({ at: `${quorum.url}/#/locks/q6` });
  const lastToken = page.locator("dt:text-is('Last fencing token') + dd");
  expect(await lastToken.textContent(OUTAGE_WAIT_OPTIONS)).toContain(String(lease.fence));

  await quorum.call("DELETE", "/v1/locks/q6");
  await page.getByText("No holder.").waitFor(OUTAGE_WAIT_OPTIONS);
  expect(await lastToken.textContent()).toBe("unknown");
});

const OTHER_KEY_HINT = "you can still open a lock with the operator key";

test("an API key's user is told which credentials open a quorum's lock while the main database is down", async ({
  scene,
  visit,
  page,
}) => {
  await using quorum = await scene.startQuorumService({ isFirstNodeMain: true });
  const settings = { label: "on call", prefixes: [""], scopes: ["locks:read", "locks:admin"] };
  const { key } = (await quorum.call("POST", "/v1/keys", settings)).json;
  await visit.signIn({ key, at: quorum.url });
  await page.getByRole("heading", { name: "Locks" }).waitFor();
  await quorum.nodes[0].close();
  // The service caches a key for 30 seconds.
  const readStatus = async () => (await quorum.call("GET", "/v1/me", undefined, key)).status;
  await expect.poll(readStatus, { timeout: 60_000, interval: 500 }).toBe(503);
  expect((await quorum.call("POST", "/v1/locks/q4/acquire", { ttlMs: 60_000, waitMs: 0 })).status).toBe(200);

  const hint = page.getByText(OTHER_KEY_HINT);
  await visit.goto("#/locks/q4");
  await hint.waitFor(OUTAGE_WAIT_OPTIONS);
  await visit.checkView("api-key-in-outage");
  await page.reload();
  await page.getByText("Waiting for the lock service").waitFor(OUTAGE_WAIT_OPTIONS);
  await hint.waitFor();
  await visit.checkView("api-key-in-outage-reloaded");

  for (const otherKey of [OPERATOR_KEY, await scene.signToken(new Date(Date.now() + 600_000))]) {
    await page.getByRole("button", { name: "Sign out" }).click();
    await visit.signIn({ key: otherKey, at: `${quorum.url}/#/locks/q4` });
    await page.getByRole("heading", { name: "Holder" }).waitFor(OUTAGE_WAIT_OPTIONS);
    expect(await hint.count()).toBe(0);
  }
});

test("an outage suggests no other credentials if most nodes are down, but the main database isn't", async ({
  scene,
  visit,
  page,
}) => {
  await using quorum = await scene.startQuorumService();
  await visit.signIn({ key: (await scene.createKey("locks:read")).key, at: `${quorum.url}/#/locks/q5` });
  await page.getByText("No holder.").waitFor();
  await Promise.all(quorum.nodes.slice(1).map((node) => node.close()));
  for (const view of ["quorum-outage", "quorum-outage-reloaded"]) {
    await page.getByRole("alert").first().waitFor(OUTAGE_WAIT_OPTIONS);
    await visit.checkView(view);
    expect(await page.getByText(OTHER_KEY_HINT).count()).toBe(0);
    await page.reload();
  }
});

test("an outage suggests no other credentials if the lock isn't on a quorum, or the user has no API key", async ({
  scene,
  visit,
  page,
}) => {
  const json = { code: "unavailable", detail: "The database is not responding.", status: 503 };
  const fail = (url: string) => page.route(url, (route) => route.fulfill({ status: 503, json }));
  async function expectErrorWithoutHint() {
    await page.getByText(json.detail).waitFor(OUTAGE_WAIT_OPTIONS);
    expect(await page.getByText(OTHER_KEY_HINT).count()).toBe(0);
  }
  await visit.signIn({ key: (await scene.createKey("locks:read")).key, at: "/#/locks/single" });
  await page.getByText("No holder.").waitFor();
  await fail("**/v1/locks/single");
  await expectErrorWithoutHint();

  await page.getByRole("button", { name: "Sign out" }).click();
  await visit.signIn({ key: await scene.signToken(new Date(Date.now() + 600_000)), at: "/#/locks/single" });
  await expectErrorWithoutHint();
  await fail("**/v1/me");
  await page.reload();
  await expectErrorWithoutHint();
});

test("a lock's page says that it has no history only once the history has loaded", async ({
  visit,
  page,
}) => {
  const mayRespond = Promise.withResolvers<void>();
  await page.route("**/v1/history?*", (route) => mayRespond.promise.then(() => route.continue()));
  await visit.signIn({ at: "/#/locks/never-used" });
  const events = page.getByRole("region", { name: "Events" });
  expect(await events.textContent()).not.toContain("no history");
  mayRespond.resolve();
  await events.getByText("This lock has no history.").waitFor();
});

test("a monthly job shows one succeeded occurrence if it failed before and after its schedule moved", async ({
  scene,
  visit,
  page,
}) => {
  // The latest month whose 5th has passed.
  const month = new Date(Date.now() - 4 * 86_400_000).toISOString().slice(0, 7);
  const cron = scene.cron("worker-1");
  for (const day of [1, 5]) {
    const occurrence = new Date(`${month}-0${day}T00:00:00Z`);
    const schedule = `0 0 ${day} * *`;
    await expect(
      cron.run({ job: "invoices", oncePer: "month", schedule, timeZone: "UTC", occurrence }, () => {
        throw new Error("no space left");
      }),
    ).rejects.toThrow("no space left");
  }
  await visit.signIn({ at: "/#/jobs/invoices" });
  await page.getByRole("button", { name: "Run again" }).click();
  const shownCall = await page.getByRole("dialog").locator("pre").textContent();
  await page.getByRole("button", { name: "Allow rerun" }).click();
  await page.getByText("is allowed to run again").waitFor();
  await new Function("cron", "work", "env", `return (async () => { ${shownCall} })()`)(cron, () => {});

  await page.reload();
  await page.getByRole("row", { name: /succeeded/ }).waitFor();
  await page.getByRole("button", { name: "Days", exact: true }).click();
  const tones = await page.locator(".slot").evaluateAll((slots) => slots.map((slot) => slot.dataset.tone));
  expect(tones).toEqual(["accent"]);
  const occurrences = await page.locator("th.occurrence").allTextContents();
  expect(occurrences).toEqual(Array(3).fill(occurrences.at(-1)));
});

test("a holder's history agrees with the list as soon as one of its locks is released", async ({
  scene,
  visit,
  page,
}) => {
  const metadata = { host: "build-3" };
  const { owner } = await scene.acquire("agree:released", { metadata });
  await scene.acquire("agree:kept", { metadata });
  const recordedEvents = async () => (await scene.call("GET", "/v1/history?holder=build-3")).json.events;
  await expect.poll(recordedEvents, WAIT_OPTIONS).toHaveLength(2);
  await visit.signIn({ at: "/#/?holder=build-3" });
  const history = page.getByRole("region", { name: "Locks that build-3 has held" });
  await expect.poll(() => history.getByText("still held").count(), WAIT_OPTIONS).toBe(2);
  await page.getByText("Live", { exact: true }).waitFor();

  await scene.call("POST", "/v1/locks/agree:released/release", { owner });
  await page
    .locator("table.locks")
    .getByText("agree:released")
    .waitFor({ state: "detached", timeout: 15_000 });
  expect(await history.getByText("still held").count()).toBe(1);
  await history.getByText("released", { exact: true }).waitFor();
});

test("a holder's history makes no claim about leases beyond the list's page", async ({
  scene,
  visit,
  page,
}) => {
  const fields = { label: "bulk-import", prefixes: [""], scopes: ["locks:acquire"] };
  const { key } = (await scene.call("POST", "/v1/keys", fields)).json;
  for (let batch = 0; batch < 5; batch++) {
    const names = Array.from({ length: 61 }, (_, i) => `bulk:${batch}:${i}`);
    await scene.call("POST", "/v1/leases/acquire", { names, ttlMs: 600_000, waitMs: 0 }, key);
  }
  const recordedEvents = async () =>
    (await scene.call("GET", "/v1/history?holder=bulk-import&limit=500")).json.events.length;
  await expect.poll(recordedEvents, WAIT_OPTIONS).toBe(305);
  await visit.signIn({ at: "/#/?holder=bulk-import" });
  await page.getByText("Page 1: 50 locks of 305").waitFor(LOAD_OPTIONS);
  const rows = page.getByRole("region", { name: "Locks that bulk-import has held" }).locator("tbody tr");
  await expect.poll(() => rows.count(), LOAD_OPTIONS).toBe(305);
  expect(await rows.filter({ hasText: "not recorded" }).count()).toBe(0);
  expect(await rows.filter({ hasText: "still held" }).count()).toBe(50);
  // A growing duration would say that the lease is held.
  expect(await rows.filter({ hasText: /–unknown$/ }).count()).toBe(255);
});

test.for(["Revoke", "Cancel"])(
  "%s closes the dialog and removes the key if the database's replies to its revocation were lost",
  async (button, { scene, visit, page }) => {
    const label = `unconfirmed-${button}`;
    await scene.call("POST", "/v1/keys", { label, prefixes: [""], scopes: ["locks:read"] });
    await visit.signIn({ at: `/#/keys?contains=${label}` });
    await page.getByRole("button", { name: "Revoke" }).click();
    const dialog = page.getByRole("dialog");
    try {
      scene.faults.inject({
        action: "drop-reply",
        times: Number.POSITIVE_INFINITY,
        when: ({ commands }) => commands.some(([name]) => name?.toUpperCase() === "HDEL"),
      });
      await dialog.getByRole("button", { name: "Revoke" }).click();
      await dialog.getByRole("alert").waitFor(OUTAGE_WAIT_OPTIONS);
    } finally {
      scene.faults.clear();
    }
    await dialog.getByRole("button", { name: button }).click();
    await dialog.waitFor({ state: "detached" });
    await page.getByText("No matching keys.").waitFor();
  },
);

test("a crashed run has no duration in the table or the chart after a retry finds it", async ({
  scene,
  visit,
  page,
}) => {
  const task = { job: "crashed", occurrence: "first" };
  const limits = { attempts: 1, lockAtMostForMs: 60_000, lockAtLeastForMs: 0, keepForMs: 600_000 };
  const details = { scheduledAt: null, schedule: null, timeZone: null, host: null, metadata: null };
  const lease = { round: 0, lock: "task", held: false, ends: { running: false, busy: false } } as const;
  const request = { task, ...limits, ...details, ...lease, fingerprint: "" };
  const begin = (fence: number) =>
    storeCommands(scene.store).begin({ ...request, fence, id: `call-${fence}` }, {});
  expect([await begin(1), await begin(2)]).toMatchObject([{ state: "began" }, { state: "exhausted" }]);
  await scene.cron("host").run({ job: "crashed", occurrence: "second" }, () => {});
  await visit.signIn({ at: "/#/jobs/crashed" });
  const row = page.locator(".runs tbody tr", { hasText: "abandoned" });
  expect(await row.locator("td.number").last().textContent()).toBe("–");
  expect(await page.locator(".ran").count()).toBe(1);
});
