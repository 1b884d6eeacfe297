import { expect, it } from "vitest";
import { lockService } from "../../../packages/service/server/index.ts";
import { isAtOrAfter } from "./formats.ts";
import { MINUTE_MS } from "./inputs.ts";
import { forEachFixture, skipTime } from "./open-fixture.ts";
import { JWT_ISSUER, startService } from "./service-client.ts";

forEachFixture("apiKeys", "API keys", (f) => {
  const { id, key, revokedKey, settings } = f.expected;

  it("a key authenticates with its permissions, unless it was revoked", async () => {
    const { call } = startService(lockService, f.url);
    const { label: _, ...permissions } = settings;
    expect((await call("GET", "/v1/me", undefined, key)).body).toMatchObject({ id, ...permissions });
    expect((await call("POST", "/v1/locks/deploy:web/acquire", {}, key)).status).toBe(200);
    expect((await call("POST", "/v1/locks/other/acquire", {}, key)).status).toBe(403);
    expect((await call("GET", "/v1/me", undefined, revokedKey)).status).toBe(401);
  });

  it("a key is listed and can be revoked", async () => {
    const { call } = startService(lockService, f.url);
    expect((await call("GET", "/v1/keys")).body.keys).toContainEqual(
      expect.objectContaining({ id, ...settings }),
    );
    expect((await call("DELETE", `/v1/keys/${id}`)).status).toBe(204);
    expect((await call("GET", "/v1/me", undefined, key)).status).toBe(401);
  });
});

forEachFixture("history", "the service's history", (f) => {
  const { events, lease } = f.expected;

  it("has the same events, audit entries, and counters", async () => {
    const { call } = startService(lockService, f.url);
    expect(events).toHaveLength(3);
    expect((await call("GET", "/v1/history")).body.events).toMatchObject(events);
    const audit = { action: "lock-broken", target: "stuck", reason: "hung" };
    expect((await call("GET", "/v1/audit")).body.entries).toMatchObject([audit]);
    expect((await call("GET", "/metrics")).body).toMatch(
      /^holdfast_lock_events_total\{.*type="acquired".*\} 2$/m,
    );
  });

  it("a lease from the service is listed and can be released", async () => {
    const { call } = startService(lockService, f.url);
    expect((await call("GET", "/v1/locks?prefix=held")).body.locks).toMatchObject([
      { name: "held", used: 1 },
    ]);
    expect((await call("POST", "/v1/locks/held/release", { owner: lease.owner })).status).toBe(200);
    expect(await f.locks.tryAcquire("held")).not.toBeNull();
  });

  it("a tracked lease is reported when it expires, without its stored ttlMs", async () => {
    skipTime(2 * MINUTE_MS);
    const { call } = startService(lockService, f.url);
    const [, expired] = (await call("GET", "/v1/history?name=held")).body.events;
    expect(expired).toMatchObject({ type: "expired", fence: lease.fence, actor: "operator" });
    expect(expired).not.toHaveProperty("ttlMs");
  });

  // Earlier builds kept only the shared stream.
  if (isAtOrAfter(f.commit, "9f9c896a"))
    it("a lock's latest events are found after the shared stream has lost them", async () => {
      await f.command("XTRIM", "holdfast:svc:events", "MAXLEN", "0");
      const { body } = await startService(lockService, f.url).call("GET", "/v1/history?name=stuck");
      expect(body.events).toMatchObject(events.slice(0, 2));
    });
});

forEachFixture("user", "a user's lease", (f) => {
  it("the service reports who holds it", async () => {
    const { body } = await startService(lockService, f.url, { jwt: [JWT_ISSUER] }).call(
      "GET",
      "/v1/locks/doc",
    );
    expect(body.holders).toMatchObject([{ user: "ann" }]);
  });
});

forEachFixture("protectedLeases", "a multi-lock lease with a protection mark", (f) => {
  const { request } = f.expected;
  const { ttlMs: _, ...withdrawal } = request;

  it.each([
    { retryOwner: request.owner, isFreed: true },
    { retryOwner: "another-owner", isFreed: false },
  ])("can be withdrawn unless another owner has received it since: %j", async ({ retryOwner, isFreed }) => {
    const { call } = startService(lockService, f.url);
    expect((await call("POST", "/v1/leases/acquire", { ...request, owner: retryOwner })).status).toBe(200);
    expect((await call("POST", "/v1/leases/withdraw", withdrawal)).status).toBe(204);
    for (const name of request.names) expect((await f.locks.inspect(name)).held).toBe(!isFreed);
  });
});

forEachFixture("denials", "denied requests", (f) => {
  const { entries, revokedKey, label } = f.expected;

  it("the audit log lists them along with the actions", async () => {
    expect(entries).toContainEqual(expect.objectContaining({ action: "refused" }));
    expect((await startService(lockService, f.url).call("GET", "/v1/audit")).body.entries).toEqual(entries);
  });

  it("a revoked key's next denial names that key", async () => {
    const { call } = startService(lockService, f.url);
    expect((await call("GET", "/v1/me", undefined, revokedKey)).status).toBe(401);
    expect((await call("GET", "/v1/audit")).body.entries.at(-1)).toMatchObject({
      actorLabel: label,
      reason: "The API key was revoked.",
    });
  });
});

forEachFixture("groupedLosses", "a force release of several holders", (f) => {
  it("is one loss, even after a holder has found out", async () => {
    const { call } = startService(lockService, f.url);
    await call("POST", "/v1/locks/pool/extend", { owner: f.expected.owner });
    expect((await call("GET", "/v1/history?name=pool")).body.events.at(-1)).toMatchObject({
      type: "lost",
      alreadyReported: true,
    });
    expect((await call("GET", "/v1/stuck")).body.losses).toMatchObject([{ name: "pool", leaseCount: 2 }]);
  });
});
