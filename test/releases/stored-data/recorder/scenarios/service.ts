import { SignJWT } from "jose";
import { atHour, CHOSEN_CLAIM, HELD, HOUR_MS, HOURLY, MINUTE_MS, REQUEST_IDS } from "../../inputs.ts";
import { JWT_ISSUER, mockWebhook, type Service, startService } from "../../service-client.ts";
import { advance, type Scenarios } from "../scenario.ts";

const API_KEY_SETTINGS = {
  label: "deploys",
  tenant: "acme",
  scopes: ["locks:acquire", "locks:read"],
  prefixes: ["deploy:"],
  maxTtlMs: MINUTE_MS,
};

/** Acts as a monitor, whose requests trigger alert checks. */
async function monitor(service: Service, minutes: number): Promise<void> {
  for (let i = 0; i < minutes; i++) {
    await advance(MINUTE_MS);
    await service.call("GET", "/healthz");
  }
}

export const SERVICE_SCENARIOS = {
  apiKeys: {
    async record({ build, url }) {
      const { call } = startService(build.lockService, url);
      const { key, id } = (await call("POST", "/v1/keys", API_KEY_SETTINGS)).body;
      const revoked = (await call("POST", "/v1/keys", API_KEY_SETTINGS)).body;
      await call("DELETE", `/v1/keys/${revoked.id}`);
      return { settings: API_KEY_SETTINGS, id: `${id}`, key: `${key}`, revokedKey: `${revoked.key}` };
    },
  },

  history: {
    async record({ build, url }) {
      const { call } = startService(build.lockService, url);
      await call("POST", "/v1/locks/stuck/acquire", { ttlMs: MINUTE_MS });
      await call("DELETE", "/v1/locks/stuck", { reason: "hung" });
      const { lease } = (await call("POST", "/v1/locks/held/acquire", { ttlMs: MINUTE_MS })).body;
      await advance(10_000);
      // Reading the overview makes the service process its history.
      await call("GET", "/v1/overview");
      const events: object[] = (await call("GET", "/v1/history")).body.events;
      return { events, lease: { owner: `${lease.owner}`, fence: Number(lease.fence) } };
    },
  },

  user: {
    since: "a89e7559",
    async record({ build, url }) {
      const token = await new SignJWT({ scope: "locks:acquire", sub: "ann" })
        .setProtectedHeader({ alg: "HS256" })
        .setIssuer(JWT_ISSUER.issuer)
        .setAudience(JWT_ISSUER.audience)
        .setIssuedAt()
        .setExpirationTime("1h")
        .sign(new TextEncoder().encode(JWT_ISSUER.secret));
      const { call } = startService(build.lockService, url, { jwt: [JWT_ISSUER] });
      const { status, body } = await call("POST", "/v1/locks/doc/acquire", { ttlMs: MINUTE_MS }, token);
      if (status !== 200) throw new Error(JSON.stringify(body));
    },
  },

  openAlert: {
    since: "9f9c896a",
    async record({ build, store, url }) {
      await build.createCron({ store }).run({ ...HOURLY, job: "report", occurrence: atHour(0) }, () => {});
      await advance(2.5 * HOUR_MS);
      using webhook = mockWebhook();
      await monitor(startService(build.lockService, url, webhook.options), 3);
      return { opened: webhook.opened };
    },
  },

  checkPlan: {
    since: "8a7264d5",
    async record({ build, locks, url }) {
      await locks.acquire("held", { ttlMs: 3 * HOUR_MS, renew: false });
      using webhook = mockWebhook();
      await monitor(startService(build.lockService, url, webhook.options), 3);
    },
  },

  protectedLeases: {
    since: "a95ae31f",
    async record({ build, url }) {
      const { call } = startService(build.lockService, url);
      const request = { names: ["left", "right"], ...CHOSEN_CLAIM, ttlMs: MINUTE_MS };
      const { status, body } = await call("POST", "/v1/leases/acquire", request);
      if (status !== 200) throw new Error(JSON.stringify(body));
      return { request };
    },
  },

  denials: {
    since: "a95ae31f",
    async record({ build, url }) {
      const { call } = startService(build.lockService, url);
      const { key, id } = (await call("POST", "/v1/keys", { ...API_KEY_SETTINGS, tenant: undefined })).body;
      await call("POST", "/v1/locks/other/acquire", {}, key);
      await call("DELETE", `/v1/keys/${id}`);
      const entries: object[] = (await call("GET", "/v1/audit")).body.entries;
      return { entries, revokedKey: `${key}`, label: API_KEY_SETTINGS.label };
    },
  },

  groupedLosses: {
    since: "a95ae31f",
    async record({ build, url }) {
      const { call } = startService(build.lockService, url);
      const request = { kind: "semaphore", permits: 2, ttlMs: MINUTE_MS };
      const { lease } = (await call("POST", "/v1/locks/pool/acquire", request)).body;
      await call("POST", "/v1/locks/pool/acquire", request);
      await call("DELETE", "/v1/locks/pool", { reason: "hung" });
      return { owner: `${lease.owner}` };
    },
  },

  adminRequests: {
    since: "0b54be75",
    async record({ build, locks, store, url }) {
      const { call, callWithId } = startService(build.lockService, url);
      const created = await callWithId(REQUEST_IDS.create, "POST", "/v1/keys", API_KEY_SETTINGS);
      await callWithId(REQUEST_IDS.withdraw, "POST", "/v1/keys/withdraw");
      const revoked = (await call("POST", "/v1/keys", API_KEY_SETTINGS)).body;
      await callWithId(REQUEST_IDS.revoke, "DELETE", `/v1/keys/${revoked.id}`);
      await locks.acquire("stuck", HELD);
      const forceReleased = await callWithId(REQUEST_IDS.forceRelease, "DELETE", "/v1/locks/stuck", {
        reason: "hung",
      });
      await build.createCron({ store }).run({ job: "report", occurrence: "a" }, () => {});
      const removed = await callWithId(REQUEST_IDS.removeJob, "DELETE", "/v1/jobs/report");
      return { settings: API_KEY_SETTINGS, revokedId: `${revoked.id}`, created, forceReleased, removed };
    },
  },
} satisfies Scenarios;
