import { beforeEach, expect, it } from "vitest";
import { createCron } from "../../../packages/sdk/cron/index.ts";
import { lockService } from "../../../packages/service/server/index.ts";
import { HELD, MINUTE_MS, REQUEST_IDS } from "./inputs.ts";
import { forEachFixture, skipTime } from "./open-fixture.ts";
import { type Service, startService } from "./service-client.ts";

const NEW_ID = "request-that-was-never-sent";

forEachFixture("adminRequests", "repeated admin requests", (f) => {
  const { settings, revokedId, created, forceReleased, removed } = f.expected;
  let service: Service;
  beforeEach(() => {
    // A lock's own record recognizes a retry for a minute.
    skipTime(5 * MINUTE_MS);
    service = startService(lockService, f.url);
  });

  it("creating a key again returns the same key, without another audit entry", async () => {
    const { body: audit } = await service.call("GET", "/v1/audit");
    expect(created.status).toBe(201);
    expect(await service.callWithId(REQUEST_IDS.create, "POST", "/v1/keys", settings)).toMatchObject(created);
    expect((await service.call("GET", "/v1/audit")).body).toEqual(audit);
  });

  it("a withdrawn request creates no key", async () => {
    expect((await service.callWithId(REQUEST_IDS.withdraw, "POST", "/v1/keys", settings)).status).toBe(422);
    expect((await service.callWithId(NEW_ID, "POST", "/v1/keys", settings)).status).toBe(201);
  });

  it("revoking a key again gets the first response instead of a 404", async () => {
    const path = `/v1/keys/${revokedId}`;
    expect((await service.callWithId(REQUEST_IDS.revoke, "DELETE", path)).status).toBe(204);
    expect((await service.callWithId(NEW_ID, "DELETE", path)).status).toBe(404);
  });

  it("a repeated force release gets the first response, and spares the next holder", async () => {
    const lease = await f.locks.acquire("stuck", HELD);
    expect(forceReleased.body).toMatchObject({ broken: true });
    const response = await service.callWithId(REQUEST_IDS.forceRelease, "DELETE", "/v1/locks/stuck", {
      reason: "hung",
    });
    expect(response).toEqual(forceReleased);
    expect(await lease.release()).toBe("released");
  });

  it("removing a job again gets the first response, and keeps its later runs", async () => {
    const cron = createCron({ store: f.store });
    await cron.run({ job: "report", occurrence: "b" }, () => {});
    expect(removed.body).toMatchObject({ removed: true });
    expect(await service.callWithId(REQUEST_IDS.removeJob, "DELETE", "/v1/jobs/report")).toEqual(removed);
    expect(await cron.history("report")).toMatchObject([{ occurrence: "b", state: "succeeded" }]);
  });
});
