import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import type { Store } from "../../../../packages/sdk/core/index.ts";
import { createCron } from "../../../../packages/sdk/cron/index.ts";
import { fromVercel, withVercelCron } from "../../../../packages/sdk/cron/platforms/index.ts";
import { memoryStore } from "../../../../packages/sdk/stores/memory/index.ts";

const CRON_SECRET = "0123456789abcdef";
const SCHEDULED_AT = "2026-01-01T02:00:00Z";
const PRODUCTION = { VERCEL_PROJECT_ID: "prj_shop", VERCEL_ENV: "production", VERCEL_DEPLOYMENT_ID: "dpl_1" };

/** Resolves to "ok", or to the error's message. */
type Deliver = (work: () => Response, client: { store: Store }) => Promise<string>;

const callRoute: Deliver = async (work, client) => {
  const headers = {
    authorization: `Bearer ${CRON_SECRET}`,
    "x-vercel-schedule-name": "report",
    "x-vercel-schedule-scheduled-at": SCHEDULED_AT,
  };
  const route = withVercelCron("report", work, client);
  const response = await route(new Request("https://app.example/cron", { headers }));
  return response.ok ? "ok" : response.text();
};
const callCronRun: Deliver = (work, client) =>
  createCron(client)
    .run(fromVercel({ name: "report", executionId: "1", scheduledAt: SCHEDULED_AT }), work)
    .then(() => "ok", String);

/** Delivers one scheduled time to another deployment and then to production, and returns how production ended. */
async function deliverAfter(other: Record<string, string>, deliver: Deliver, options = {}): Promise<string> {
  const [work, client] = [vi.fn(() => new Response()), { store: memoryStore(), ...options }];
  let end = "";
  for (const variables of [{ ...PRODUCTION, ...other }, PRODUCTION]) {
    for (const [name, value] of Object.entries({ ...variables, CRON_SECRET })) vi.stubEnv(name, value);
    end = await deliver(work, client);
  }
  expect(work).toHaveBeenCalledOnce();
  return end;
}

beforeEach(() => {
  for (const level of ["info", "error"] as const) vi.spyOn(console, level).mockImplementation(() => {});
});
afterEach(() => void vi.unstubAllEnvs().restoreAllMocks());

describe.each(Object.entries({ withVercelCron: callRoute, fromVercel: callCronRun }))("%s", (_, deliver) => {
  const staging = { VERCEL_PROJECT_ID: "prj_staging" };

  it("fails with the remedy if another project has claimed the run", async () => {
    expect(await deliverAfter(staging, deliver)).toMatch(/prj_staging.*HOLDFAST_NAMESPACE/);
  });

  it("skips another project's run in an explicit namespace", async () => {
    expect(await deliverAfter(staging, deliver, { namespace: "shop" })).toBe("ok");
  });

  it.each([{ VERCEL_DEPLOYMENT_ID: "dpl_2" }, { VERCEL_PROJECT_ID: "", VERCEL_ENV: "" }])(
    "skips a duplicate of a run with %j",
    async (other) => {
      expect(await deliverAfter(other, deliver)).toBe("ok");
    },
  );
});

it.each([{}, { namespace: "shop" }])(
  "fromVercel fails if a preview has claimed the run, with %j",
  async (options) => {
    expect(await deliverAfter({ VERCEL_ENV: "preview" }, callCronRun, options)).toMatch(
      /preview.*HOLDFAST_NAMESPACE/,
    );
  },
);
