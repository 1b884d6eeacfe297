import { describe, expect, it } from "vitest";
import { createCron } from "../../packages/sdk/cron/index.ts";
import { createOnce } from "../../packages/sdk/once/index.ts";
import type { AuditEntry } from "../../packages/service/protocol/index.ts";
import { DATABASE_TIMEOUT_MS } from "../../packages/service/server/instance/database-replies.ts";
import { OPERATOR_KEY } from "../../packages/service/server/test-service.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import {
  clientOf,
  dropRequest,
  healthyLink,
  type Instance,
  type ServiceStore,
  useVirtualService,
} from "./virtual-service.ts";

const { startInstance } = useVirtualService();

const NEW_KEY = { label: "partner", scopes: ["locks:read"], prefixes: ["partner:"] };
const RUN = { job: "report", occurrence: "monday" };
const UNCONFIRMED = { reason: expect.stringMatching(/^Unconfirmed/) };
const OUT_OF_MEMORY = { error: "OOM command not allowed when used memory > 'maxmemory'" };
const badGateway = async () => new Response("Bad Gateway", { status: 502 });
const isAuditWrite = (body: string) => /xadd/i.test(body) && body.includes(":svc:audit");

type Call = readonly [method: string, path: string, body?: object];

/** `service` gets the faults. Everything else goes through a healthy instance. */
async function setUp(store: ServiceStore) {
  const [service, healthy] = [await startInstance(store), await startInstance(store)];
  // Jobs and `once` results are in the service's own database, even with a quorum.
  const direct = { store: (await startInstance("one database")).store };
  const requestId = crypto.randomUUID();
  const headers = { authorization: `Bearer ${OPERATOR_KEY}`, "idempotency-key": requestId };
  const callOn =
    (instance: Instance) =>
    (...[method, path, body]: Call) =>
      instance.fetch(
        new Request(`https://service.virtual/v1/${path}`, {
          method,
          headers: { ...headers, "content-type": "application/json" },
          body: body ? JSON.stringify(body) : null,
        }),
      );
  const read = async (path: string) => (await callOn(healthy)("GET", path)).json();
  return {
    service,
    requestId,
    read,
    call: callOn(service),
    callHealthy: callOn(healthy),
    locks: clientOf(healthy),
    cron: createCron(direct),
    once: createOnce(direct),
    async entries(action: string): Promise<AuditEntry[]> {
      await sleep(30_000);
      return (await read("audit")).entries.filter((entry: AuditEntry) => entry.action === action);
    },
  };
}

type Scene = Awaited<ReturnType<typeof setUp>>;

/** From the write after which `hasHappened` is true, answers that write and its copies with `respond`. */
function interceptWrite(
  { service }: Scene,
  hasHappened: () => Promise<boolean>,
  respond: (copy: number, response: Response) => Promise<Response>,
): void {
  let writeId: string | undefined;
  let copyCount = 0;
  // A copy can name its script by digest instead of source, so only the end of the body is the same.
  const identify = (body: string) => body.slice(-60);
  service.link = async ({ body, deliver }) => {
    const response = await deliver();
    if (writeId === undefined && (await hasHappened())) writeId ??= identify(body);
    return identify(body) === writeId ? respond(copyCount++, response) : response;
  };
}

const hold = ({ locks }: Scene) => locks.acquire("a", { ttlMs: 60_000, renew: false });
const hasKey = async (scene: Scene) => (await scene.read("keys")).total > 0;
const hasRerun = async ({ cron }: Scene) => (await cron.run(RUN, () => {})).outcome === "ran";

interface Route {
  readonly action: AuditEntry["action"];
  prepare(scene: Scene): Promise<Call>;
  hasHappened(scene: Scene): Promise<boolean>;
}

const ROUTES = {
  "a force release": {
    action: "lock-broken",
    prepare: (scene) => hold(scene).then(() => ["DELETE", "locks/a"]),
    hasHappened: async ({ locks }) => !(await locks.inspect("a")).held,
  },
  "a rerun": {
    action: "job-reopened",
    prepare: (scene) =>
      hasRerun(scene).then(() => ["POST", "jobs/report/again", { occurrence: "monday", force: true }]),
    hasHappened: hasRerun,
  },
  "a bulk rerun": {
    action: "job-reopened",
    prepare: (scene) => hasRerun(scene).then(() => ["POST", "tasks/again", { runs: [RUN], force: true }]),
    hasHappened: hasRerun,
  },
  "a job removal": {
    action: "job-removed",
    prepare: (scene) => hasRerun(scene).then(() => ["DELETE", "jobs/report"]),
    hasHappened: async (scene) => (await scene.read("jobs/report")).runs.length === 0,
  },
  "clearing a once key": {
    action: "once-forgotten",
    prepare: ({ once }) => once("k", () => 1).then(() => ["POST", "once/forget", { once: "k" }]),
    hasHappened: async ({ once }) => (await once("k", () => 2)).result === 2,
  },
  "a key creation": {
    action: "key-created",
    prepare: async () => ["POST", "keys", NEW_KEY],
    hasHappened: hasKey,
  },
  "a key revocation": {
    action: "key-revoked",
    prepare: async ({ callHealthy }) => [
      "DELETE",
      `keys/${(await (await callHealthy("POST", "keys", NEW_KEY)).json()).id}`,
    ],
    hasHappened: async (scene) => !(await hasKey(scene)),
  },
  "a key withdrawal": {
    action: "key-revoked",
    prepare: ({ callHealthy }) => callHealthy("POST", "keys", NEW_KEY).then(() => ["POST", "keys/withdraw"]),
    hasHappened: async (scene) => !(await hasKey(scene)),
  },
} satisfies Record<string, Route>;

/** A quorum supports neither. */
const ONE_DATABASE_ROUTES = {
  "a takeover": {
    action: "lock-stolen",
    prepare: (scene) =>
      hold(scene).then(() => ["POST", "locks/a/acquire", { steal: true, metadata: { thief: "bob" } }]),
    hasHappened: async (scene) => JSON.stringify(await scene.read("locks/a")).includes("thief"),
  },
  "a resize": {
    action: "semaphore-resized",
    prepare: async ({ locks }) => {
      await locks.semaphore("a", { permits: 2 }).acquire({ ttlMs: 60_000, renew: false });
      return ["POST", "locks/a/resize", { permits: 7 }];
    },
    hasHappened: async ({ locks }) => (await locks.inspect("a")).capacity === 7,
  },
} satisfies Record<string, Route>;

describe.each([
  ["one database", { ...ROUTES, ...ONE_DATABASE_ROUTES }],
  ["a quorum", ROUTES],
] as const)("the audit log on %s", (store, routes) => {
  describe.each(Object.entries<Route>(routes))(
    "has one entry for %s",
    (_, { action, prepare, hasHappened }) => {
      it("that's unconfirmed if every reply is lost", async () => {
        const scene = await setUp(store);
        const call = await prepare(scene);
        interceptWrite(scene, () => hasHappened(scene), badGateway);
        const isQuorumWrite = store === "a quorum" && action === "lock-broken";
        // The lock is only free once a majority has the write, so lose every node's reply to it.
        if (isQuorumWrite)
          scene.service.link = async ({ node, body, deliver }) => {
            const response = await deliver();
            return node < 3 && body.includes(scene.requestId) ? badGateway() : response;
          };
        expect((await scene.call(...call)).status).toBe(503);
        expect(await scene.entries(action)).toMatchObject([UNCONFIRMED]);
      });

      it("that's confirmed if only the reply to the entry's own write is lost", async () => {
        const scene = await setUp(store);
        const call = await prepare(scene);
        let writeCount = 0;
        scene.service.link = async ({ body, deliver }) => {
          const response = await deliver();
          return isAuditWrite(body) && ++writeCount === 1 ? dropRequest() : response;
        };
        expect((await scene.call(...call)).ok).toBe(true);
        const entries = await scene.entries(action);
        expect(writeCount).toBe(2);
        expect(entries).toHaveLength(1);
        expect(entries).not.toMatchObject([UNCONFIRMED]);
      });
    },
  );
});

describe("when an action's first reply is lost", () => {
  it.each(["a force release", "a job removal", "a key creation"] as const)(
    "%s is audited as unconfirmed if the database rejects the resent command",
    async (name) => {
      const { action, prepare, hasHappened }: Route = ROUTES[name];
      const scene = await setUp("one database");
      const call = await prepare(scene);
      interceptWrite(
        scene,
        () => hasHappened(scene),
        async (copy) => (copy === 0 ? dropRequest() : Response.json(OUT_OF_MEMORY, { status: 400 })),
      );
      expect((await scene.call(...call)).ok).toBe(false);
      expect(await scene.entries(action)).toMatchObject([UNCONFIRMED]);
    },
  );

  it("a job removal is audited, although the resent command finds no job", async () => {
    const { action, prepare, hasHappened }: Route = ROUTES["a job removal"];
    const scene = await setUp("one database");
    const call = await prepare(scene);
    interceptWrite(
      scene,
      () => hasHappened(scene),
      async (copy, response) => (copy === 0 ? dropRequest() : response),
    );
    await scene.call(...call);
    expect(await scene.entries(action)).toMatchObject([UNCONFIRMED]);
  });

  it.each([
    ["a rerun", "jobs/report/again", { occurrence: "monday" }, { state: "reopened" }],
    ["a bulk rerun", "tasks/again", { runs: [RUN] }, { runs: [{ ...RUN, state: "reopened" }] }],
  ])(
    "%s is confirmed and audited, although the job succeeds before the command is resent",
    async (_, path, request, answer) => {
      const scene = await setUp("one database");
      await scene.cron.run(RUN, () => Promise.reject(new Error("failed"))).catch(() => {});
      let hasLostReply = false;
      scene.service.link = async ({ body, deliver }) => {
        const response = await deliver();
        if (hasLostReply || !(await response.clone().text()).includes("reopened") || isAuditWrite(body))
          return response;
        hasLostReply = await hasRerun(scene);
        return dropRequest();
      };
      const response = await scene.call("POST", path, request);
      expect(await response.json()).toEqual(answer);
      expect((await scene.entries("job-reopened")).map(({ reason }) => reason)).toEqual([undefined]);
    },
  );
});

it.each(["a rerun", "a bulk rerun"] as const)(
  "P3 %s with force runs the job once, although it succeeds before the command is resent",
  async (name) => {
    const scene = await setUp("one database");
    const { prepare }: Route = ROUTES[name];
    const call = await prepare(scene);
    let hasLostReply = false;
    scene.service.link = async ({ body, deliver }) => {
      const response = await deliver();
      if (hasLostReply || !(await response.clone().text()).includes("reopened") || isAuditWrite(body))
        return response;
      hasLostReply = await hasRerun(scene);
      return dropRequest();
    };
    await scene.call(...call);
    expect([hasLostReply, await hasRerun(scene)]).toEqual([true, false]);
    expect((await scene.entries("job-reopened")).map(({ reason }) => reason)).toEqual([undefined]);
  },
);

it.each(["a rerun", "a bulk rerun"] as const)(
  "P3 %s with force runs the job once, although it succeeds before the client retries a 503",
  async (name) => {
    const scene = await setUp("one database");
    const { prepare }: Route = ROUTES[name];
    const call = await prepare(scene);
    scene.service.link = async ({ body, deliver }) => {
      const response = await deliver();
      const isReopened = (await response.clone().text()).includes("reopened") && !isAuditWrite(body);
      return isReopened ? badGateway() : response;
    };
    expect((await scene.call(...call)).status).toBe(503);
    expect(await hasRerun(scene)).toBe(true);
    expect((await scene.callHealthy(...call)).status).toBe(200);
    expect(await hasRerun(scene)).toBe(false);
  },
);

it.each([
  ["jobs/report/again", { occurrence: "monday" }],
  ["tasks/again", { runs: [RUN] }],
])("%s isn't audited if it changed nothing, and only its read was resent", async (path, request) => {
  const scene = await setUp("one database");
  await hasRerun(scene);
  let hasDroppedRead = false;
  scene.service.link = ({ body, deliver }) => {
    if (hasDroppedRead || !body.includes(RUN.occurrence)) return deliver();
    hasDroppedRead = true;
    return dropRequest();
  };
  expect((await scene.call("POST", path, request)).ok).toBe(true);
  expect([hasDroppedRead, await scene.entries("job-reopened")]).toEqual([true, []]);
});

it("the audit log names no key that never existed, if a key creation is retried", async () => {
  const scene = await setUp("one database");
  scene.service.link = async ({ body, deliver }) => {
    const response = await deliver();
    return body.includes("first_seed") ? badGateway() : response;
  };
  for (let i = 0; i < 2; i++) expect((await scene.call("POST", "keys", NEW_KEY)).status).toBe(503);
  scene.service.link = healthyLink;
  const { id } = await (await scene.call("POST", "keys", NEW_KEY)).json();
  const targets = (await scene.entries("key-created")).map(({ target }) => target);
  expect(targets).toEqual([undefined, undefined, id]);
});

it("an action that changed nothing isn't audited, although another request was resent meanwhile", async () => {
  const scene = await setUp("one database");
  let readCount = 0;
  scene.service.link = async ({ body, deliver }) => {
    if (/xrevrange/i.test(body) && ++readCount % 2 === 1) return dropRequest();
    if (body.includes("missing") && !isAuditWrite(body)) await scene.call("GET", "audit?kind=actions");
    return deliver();
  };
  expect(await (await scene.call("DELETE", "jobs/missing")).json()).toEqual({ removed: false });
  expect(readCount).toBeGreaterThan(1);
  expect(await scene.entries("job-removed")).toEqual([]);
});

describe("an audit entry", () => {
  async function forceReleaseWith(onAuditWrite: Instance["link"]): Promise<Scene> {
    const scene = await setUp("one database");
    await hold(scene);
    scene.service.link = (request) => (isAuditWrite(request.body) ? onAuditWrite : healthyLink)(request);
    await scene.call("DELETE", "locks/a");
    return scene;
  }

  it.each([2000, 19_000])(
    "is written if the database is down for %i ms after the action",
    async (outageMs) => {
      let endsAt: number | undefined;
      const scene = await forceReleaseWith(({ deliver }) => {
        endsAt ??= Date.now() + outageMs;
        return Date.now() < endsAt ? badGateway() : deliver();
      });
      expect(await scene.entries("lock-broken")).toHaveLength(1);
    },
  );

  it("is retried together with the others of a bulk rerun, in fewer requests than there are entries", async () => {
    const scene = await setUp("one database");
    const runs = Array.from({ length: 30 }, (_, i) => ({ job: `job-${i}`, occurrence: "monday" }));
    for (const run of runs) await scene.cron.run(run, () => {});
    let outageEndsAt: number | undefined;
    let auditRequestCount = 0;
    scene.service.link = async ({ body, deliver }) => {
      if (isAuditWrite(body)) auditRequestCount++;
      if (outageEndsAt !== undefined && Date.now() < outageEndsAt) return sleep(5).then(badGateway);
      const response = await deliver();
      if (outageEndsAt !== undefined || !(await response.clone().text()).includes("reopened"))
        return response;
      outageEndsAt = Date.now() + 15_000;
      return badGateway();
    };
    await scene.call("POST", "tasks/again", { runs, force: true });
    expect(await scene.entries("job-reopened")).toHaveLength(runs.length);
    expect(auditRequestCount).toBeLessThan(runs.length);
  });

  it("stops being retried within the 30 seconds that a Worker allows, if the database hangs", async () => {
    const sentAt: number[] = [];
    await forceReleaseWith(() => {
      sentAt.push(Date.now());
      return new Promise(() => {});
    });
    await sleep(120_000);
    expect(Math.max(...sentAt) + DATABASE_TIMEOUT_MS - Math.min(...sentAt)).toBeLessThan(30_000);
  });

  it("isn't listed again by a later `since` if a copy of its write arrives late", async () => {
    const copies: (() => Promise<Response>)[] = [];
    const scene = await forceReleaseWith(({ deliver }) => {
      copies.push(deliver);
      return deliver();
    });
    const [entry] = await scene.entries("lock-broken");
    await copies[0]?.();
    expect((await scene.read(`audit?since=${Number(entry?.at) + 1}`)).entries).toEqual([]);
    expect(await scene.entries("lock-broken")).toEqual([entry]);
  });
});
