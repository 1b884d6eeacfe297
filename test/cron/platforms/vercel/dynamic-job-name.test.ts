import { afterEach, beforeEach, describe, expect, expectTypeOf, it, vi } from "vitest";
import { vercelCron, withVercelCron } from "../../../../packages/sdk/cron/platforms/index.ts";
import { DAY_MS, HOUR_MS } from "../../../../packages/sdk/runs/limits-and-validation.ts";
import { gate } from "../../../support/event-order.ts";
import { onEveryEngine, TOKEN } from "../../../support/fixture.ts";
import { cronClient } from "../../client-helpers.ts";
import { sleepUntil } from "../../schedule/virtual-time-helpers.ts";

// Tests one route that runs multiple tasks as separate jobs.

const CRON_SECRET = "0123456789abcdef";
const [NIGHTLY, HOURLY] = ["0 0 * * *", "0 * * * *"];

function delivery(query: string, schedule?: string, secret = CRON_SECRET): Request {
  return new Request(`https://app.example/api/cron${query}`, {
    headers: {
      authorization: `Bearer ${secret}`,
      ...(schedule ? { "x-vercel-cron-schedule": schedule } : { "holdfast-extra-run": "rerun" }),
    },
  });
}

const taskOf = (request: Request) => new URL(request.url).searchParams.get("task");

onEveryEngine("a cron route that gets its job name from a function", (f) => {
  let namespace: string;
  const options = () => ({
    namespace,
    env: { UPSTASH_REDIS_REST_URL: f.gateway.url, UPSTASH_REDIS_REST_TOKEN: TOKEN, CRON_SECRET },
  });
  const jobs = async () => {
    const { jobs } = await cronClient(f, { namespace }).cron.status();
    return Object.fromEntries(jobs.map(({ job, state, schedule }) => [job, `${state} ${schedule}`]));
  };
  beforeEach(async () => {
    namespace = f.name();
    for (const level of ["info", "warn", "error"] as const)
      vi.spyOn(console, level).mockImplementation(() => {});
    await sleepUntil(Math.ceil(Date.now() / DAY_MS) * DAY_MS);
  });
  afterEach(() => {
    vi.restoreAllMocks();
    vi.unstubAllEnvs();
  });

  it("runs a quick task while a slow task is still running, and runs each only once", async () => {
    const [began, mayEnd] = [gate(), gate()];
    const handler = vi.fn(async (request: Request) => {
      if (taskOf(request) === "backup") {
        began.open();
        await mayEnd.opened;
      }
      return new Response();
    });
    const route = withVercelCron(taskOf, handler, options());
    const backup = route(delivery("?task=backup", NIGHTLY));
    await began.opened;
    await route(delivery("?task=cleanup", NIGHTLY));
    expect(await jobs()).toEqual({ backup: `running ${NIGHTLY}`, cleanup: `succeeded ${NIGHTLY}` });
    mayEnd.open();
    await backup;
    for (const job of ["backup", "cleanup"]) {
      const duplicate = await route(delivery(`?task=${job}`, NIGHTLY));
      expect(await duplicate.json()).toMatchObject({ job, outcome: "skipped" });
    }
    expect(handler).toHaveBeenCalledTimes(2);
  });

  it("tracks missed runs against each task's own schedule, even after an extra run", async () => {
    const route = vercelCron(taskOf, () => {}, options());
    await route(delivery("?task=backup", NIGHTLY));
    await route(delivery("?task=sync", HOURLY));
    await route(delivery("?task=sync"));
    await sleepUntil(Date.now() + 3 * HOUR_MS);
    expect(await jobs()).toEqual({ backup: `succeeded ${NIGHTLY}`, sync: `missed ${HOURLY}` });
  });

  it("passes all route arguments to the name function and awaits its result", async () => {
    type Context = { params: Promise<{ task: string }> };
    const route = withVercelCron(
      async (_request, { params }) => (await params).task,
      (_request: Request, _context: Context) => new Response(),
      options(),
    );
    await route(delivery("", NIGHTLY), { params: Promise.resolve({ task: "backup" }) });
    expect(await jobs()).toEqual({ backup: `succeeded ${NIGHTLY}` });
  });

  it("appends @preview to the job name in a preview deployment", async () => {
    vi.stubEnv("VERCEL_ENV", "preview");
    await vercelCron(taskOf, () => {}, options())(delivery("?task=backup", NIGHTLY));
    expect(Object.keys(await jobs())).toEqual(["backup@preview"]);
  });

  describe.each([
    ["vercelCron", vercelCron],
    ["withVercelCron", withVercelCron as typeof vercelCron],
  ])("with %s", (_, wrap) => {
    it("returns 401 without calling the name function if the secret is wrong", async () => {
      const name = vi.fn(taskOf);
      const answer = await wrap(name, () => {}, options())(delivery("?task=backup", NIGHTLY, "another"));
      expect(answer.status).toBe(401);
      expect(name).not.toHaveBeenCalled();
    });

    it.each(
      [undefined, null, "", " ", "cron:null", "task-undefined", "[object Object]", ["a", "b"]].map((name) => [
        name,
      ]),
    )("returns 400 and doesn't run or list a job if the name function returns %j", async (name) => {
      const handler = vi.fn();
      const answer = await wrap(() => name as string, handler, options())(delivery("", NIGHTLY));
      expect(answer.status).toBe(400);
      expect(console.error).toHaveBeenCalledExactlyOnceWith(expect.stringContaining("the job name function"));
      expect(handler).not.toHaveBeenCalled();
      expect(await jobs()).toEqual({});
    });

    it("rethrows an error from the name function without calling the handler", async () => {
      const [error, handler] = [new Error("no such task"), vi.fn()];
      const route = wrap(() => Promise.reject(error), handler, options());
      await expect(route(delivery("", NIGHTLY))).rejects.toBe(error);
      expect(handler).not.toHaveBeenCalled();
    });

    it("throws for an invalid option when the route is created", () => {
      expect(() => wrap(taskOf, () => {}, { attempts: 0 })).toThrow("attempts must be");
    });
  });
});

it("a job name function can be typed with fewer parameters than the handler, or with a Request subtype", () => {
  const fewer = withVercelCron(taskOf, (_request: Request, _context: { id: string }) => new Response());
  expectTypeOf(fewer).parameters.toEqualTypeOf<[Request, { id: string }]>();
  type NextRequest = Request & { nextUrl: URL };
  const narrower = vercelCron(
    (request: NextRequest) => request.nextUrl.pathname,
    () => {},
  );
  expectTypeOf(narrower).parameters.toEqualTypeOf<[NextRequest]>();
});
