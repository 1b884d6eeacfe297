import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { carriesSecret, withVercelCron } from "../../../../packages/sdk/cron/platforms/index.ts";
import { memoryStore } from "../../../../packages/sdk/stores/memory/index.ts";

const SECRET = "k3+Zq/0123456789ab==";
const SCHEDULE = {
  "x-vercel-schedule-name": "cleanup",
  "x-vercel-schedule-scheduled-at": "2026-11-21T02:00:00Z",
};

const logged: string[] = [];
beforeEach(() => {
  logged.length = 0;
  for (const level of ["info", "warn", "error"] as const)
    vi.spyOn(console, level).mockImplementation((line) => void logged.push(line));
});
afterEach(() => void vi.restoreAllMocks().unstubAllEnvs());

function route(CRON_SECRET: string) {
  const handler = vi.fn(() => new Response("ran"));
  const wrapped = withVercelCron("job", handler, { store: memoryStore(), env: { CRON_SECRET } });
  const call = async (headers: Record<string, string>, query = "") =>
    (await wrapped(new Request(`https://app.example/cron${query}`, { headers }))).status;
  return { handler, call };
}

describe.each([`"${SECRET}"`, `'${SECRET}'`, ` "${SECRET}"\n`])("CRON_SECRET stored as %j", (stored) => {
  it("is accepted with or without the stored quotes, but not in backticks", async () => {
    const { call } = route(stored);
    const send = (token: string) => call({ authorization: `Bearer ${token}`, "holdfast-extra-run": "rerun" });
    expect([await send(stored), await send(SECRET), await send(`\`${SECRET}\``)]).toEqual([200, 200, 401]);
  });

  it("is ignored when detecting duplicate deliveries if it also appears in the query string", async () => {
    const { call, handler } = route(stored);
    const headers = { authorization: `Bearer ${stored}`, "x-vercel-cron-schedule": "0 0 1 1 *" };
    for (const written of [stored.trim(), encodeURIComponent(stored.trim()), SECRET])
      await call(headers, `?secret=${written}`);
    expect(handler).toHaveBeenCalledOnce();
  });
});

it("withVercelCron treats a CRON_SECRET that contains only quotes as unset", async () => {
  expect(await route('""').call({ authorization: 'Bearer ""' })).toBe(401);
  expect(logged).toEqual([expect.stringContaining("CRON_SECRET isn't set")]);
});

it.each([SECRET, ""])(
  "withVercelCron returns 401 and logs the fix if a Vercel schedule sends no secret (CRON_SECRET %j)",
  async (stored) => {
    const { call, handler } = route(stored);
    expect(await call({ ...SCHEDULE, "user-agent": "vercel-cron/1.0" })).toBe(401);
    expect(handler).not.toHaveBeenCalled();
    expect(logged).toEqual([expect.stringMatching(/"function" target never sends.*"path".*handleSchedule/)]);
  },
);

it("withVercelCron returns 401 for a wrong secret and logs neither secret", async () => {
  expect(await route(SECRET).call({ ...SCHEDULE, authorization: "Bearer the-former-secret" })).toBe(401);
  expect(logged).toEqual([
    "holdfast: withVercelCron refused a request whose bearer token doesn't match CRON_SECRET.",
  ]);
});

it.each<[string, string | undefined, boolean]>([
  [`Bearer ${SECRET}`, SECRET, true],
  [`bearer  ${SECRET}`, SECRET, true],
  [`Bearer ${SECRET.slice(0, -1)}`, SECRET, false],
  [`Bearer ${SECRET} x`, SECRET, false],
  [`Bearer ${SECRET.toLowerCase()}`, SECRET, false],
  [`NotBearer ${SECRET}`, SECRET, false],
  [SECRET, SECRET, false],
  ["Bearer undefined", undefined, false],
  ["Bearer ", "", false],
  ["", undefined, false],
])(
  "carriesSecret accepts only the exact bearer token (header %j, secret %j)",
  async (authorization, secret, expected) => {
    const request = new Request("https://app.example/cron", { headers: { authorization } });
    expect(await carriesSecret(request, secret)).toBe(expected);
  },
);

it("withVercelCron rejects the process's CRON_SECRET if the env option has another", async () => {
  vi.stubEnv("CRON_SECRET", SECRET);
  const headers = { authorization: `Bearer ${SECRET}`, "holdfast-extra-run": "rerun" };
  expect([await route("").call(headers), await route("another-secret").call(headers)]).toEqual([200, 401]);
});
