import { describe, expect, it, vi } from "vitest";
import { startGateway } from "../../packages/dev/gateway/index.ts";
import { faultyFetch } from "../../packages/dev/testing/index.ts";
import { redisServerPath, startReplicatedRedis } from "../../packages/dev/testing/node/index.ts";
import {
  createLocks,
  HoldfastError,
  type Locks,
  type RestStoreOptions,
  restStore,
} from "../../packages/sdk/core/index.ts";
import { type Client, onEveryEngine, TOKEN } from "../support/fixture.ts";
import { serve } from "../support/http-server.ts";
import { keysOf } from "../support/match-requests-by-lock.ts";

const QUICK = { minDelayMs: 5, maxDelayMs: 20 };

function setUp(options: Partial<RestStoreOptions> & { url: string }) {
  const network = faultyFetch(options.fetch);
  const store = restStore({ token: TOKEN, retry: QUICK, ...options, fetch: network.fetch });
  return { network, locks: createLocks({ store }) };
}

type Verbs = Record<string, (locks: Locks) => Promise<unknown>>;
const taking: Verbs = {
  acquire: (locks) => locks.acquire("misuse", { waitMs: 2000 }),
  tryAcquire: (locks) => locks.tryAcquire("misuse"),
  request: (locks) => locks.request("misuse", { waitMs: 2000 }, () => expect.fail("ran without the lock")),
};
const verbs: Verbs = {
  ...taking,
  inspect: (locks) => locks.inspect("misuse"),
  forceRelease: (locks) => locks.forceRelease("misuse"),
};

/** Checks that every method fails the same way. Returns the request count. */
async function expectAll(
  { locks, network }: Pick<Client, "locks" | "network">,
  code: string,
  text: RegExp,
  methods = verbs,
): Promise<number> {
  for (const [verb, call] of Object.entries(methods)) {
    const error = await call(locks).catch((error) => error);
    expect(error, verb).toBeInstanceOf(HoldfastError);
    expect.soft((error as HoldfastError).code, verb).toBe(code);
    expect.soft((error as HoldfastError).message, verb).toMatch(text);
  }
  return network.requests.length;
}

/** Calls that wait retry until their deadline. Other calls make four attempts. */
async function expectUnavailable(url: string, cause: string): Promise<void> {
  const { acquire, request, ...others } = verbs;
  const waiting = { acquire, request } as Verbs;
  await expectAll(setUp({ url }), "unavailable", new RegExp(`\\(4 tries\\).*${cause}`), others);
  await expectAll(setUp({ url }), "unavailable", new RegExp(`\\(([5-9]|\\d\\d) tries\\).*${cause}`), waiting);
}

describe("misuse: credentials", () => {
  it.each([
    ["a wrong token", "of-another-database", /401.*token/],
    ["a read-only token", "reader-token", /NOPERM.*grant full access/],
  ])("every method rejects with unauthorized for %s, without a retry", async (_, token, text) => {
    const tokens = [{ name: "reader", token: "reader-token", access: "read-only" }] as const;
    const gateway = await startGateway({ port: 0, tokens });
    try {
      const sent = await expectAll(setUp({ url: gateway.url, token }), "unauthorized", text);
      expect(sent).toBe(Object.keys(verbs).length);
    } finally {
      await gateway.close();
    }
  });
});

describe("misuse: a wrong URL", () => {
  it.each([
    ["a web page", "<!doctype html><title>Welcome</title>"],
    ["another JSON API", '{"status":"ok","data":[]}'],
  ])("rejects with unavailable and reports an invalid reply if the URL points to %s", async (_, text) => {
    await using site = await serve((_, answer) => answer.end(text));
    await expectUnavailable(site.url, "wasn't a valid Redis REST reply");
  });

  it("rejects with refused, without a retry, if the URL returns 404", async () => {
    await using site = await serve((_, answer) => answer.writeHead(404).end("<h1>Not found</h1>"));
    const sent = await expectAll(setUp({ url: site.url }), "refused", /404.*URL/);
    expect(sent).toBe(Object.keys(verbs).length);
  });

  it.each([301, 302, 307, 308])(
    "rejects with refused and doesn't forward the token if the URL redirects with %i",
    async (status) => {
      const visited = vi.fn();
      await using target = await serve((request, answer) => {
        visited(request.headers.authorization);
        answer.end('{"result":1}');
      });
      await using site = await serve((_, answer) => answer.writeHead(status, { location: target.url }).end());
      await expectAll(setUp({ url: site.url }), "refused", new RegExp(`${status}.*URL`));
      expect(visited).not.toHaveBeenCalled();
    },
  );

  it("rejects with unavailable and mentions ECONNREFUSED if no server is listening", async () => {
    const site = await serve(() => {});
    await site.stop();
    await expectUnavailable(site.url, "ECONNREFUSED");
  });

  it("rejects with unavailable and names the cause if an https URL points to an HTTP port", async () => {
    await using site = await serve((_, answer) => answer.end());
    const url = site.url.replace("http:", "https:");
    await expectAll(setUp({ url }), "unavailable", /ERR_SSL_|EPROTO|ECONNRESET/);
  });
});

onEveryEngine("misuse: a server that rejects writes", (f) => {
  it("acquire rejects with refused while the server is out of memory, and succeeds afterward", async () => {
    const client = f.client();
    await f.gateway.command("CONFIG", "SET", "maxmemory-policy", "noeviction", "maxmemory", "1");
    try {
      await expectAll(client, "refused", /OOM.*out of memory/, taking);
    } finally {
      await f.gateway.command("CONFIG", "SET", "maxmemory", "0");
    }
    expect(await (await client.locks.acquire("misuse")).release()).toBe("released");
  });

  it("acquire rejects with refused and explains why if the server has too few replicas", async () => {
    await f.gateway.command("CONFIG", "SET", "min-replicas-to-write", "1");
    try {
      await expectAll(f.client(), "refused", /NOREPLICAS.*too few replicas/, taking);
    } finally {
      await f.gateway.command("CONFIG", "SET", "min-replicas-to-write", "0");
    }
  });

  const firstMeetings: Record<string, (client: Client) => Promise<void>> = {
    "a wrong-type error": async ({ locks }) => {
      const name = f.name();
      const scout = f.client();
      await scout.locks.inspect(name);
      const [record = ""] = scout.network.requests.flatMap(keysOf);
      await f.gateway.command("RPUSH", record, "x");
      await expect(locks.inspect(name)).rejects.toMatchObject({ code: "kind-mismatch" });
    },
    "an out-of-memory error": async ({ locks }) => {
      await f.gateway.command("CONFIG", "SET", "maxmemory", "1");
      try {
        await expect(locks.tryAcquire(f.name())).rejects.toMatchObject({ code: "refused" });
      } finally {
        await f.gateway.command("CONFIG", "SET", "maxmemory", "0");
      }
    },
  };
  for (const [what, meet] of Object.entries(firstMeetings))
    it(`${what} on the first script call doesn't change how later scripts are sent`, async () => {
      const unlucky = f.client();
      await meet(unlucky);
      const nextScript = async ({ locks, network }: Client) => {
        network.clear();
        await locks.inspect(f.name());
        return network.requests[0]?.commands[0]?.slice(0, 2);
      };
      expect(await nextScript(unlucky)).toEqual(await nextScript(f.client()));
    });
});

const missing = redisServerPath() === null && !process.env.CI;

describe.skipIf(missing)("misuse: the wrong redis-server", () => {
  it("acquire rejects with refused on a read-only replica, and suggests the primary's URL", async () => {
    await using redis = await startReplicatedRedis({ replicas: 1 });
    const gateway = await startGateway({ port: 0, tokens: TOKEN, redisUrl: redis.replicas[0]?.url ?? "" });
    try {
      // Use the default backoff so the wait deadline doesn't interrupt an attempt.
      const client = setUp({ url: gateway.url, retry: {} });
      await expectAll(client, "refused", /READONLY.*use the primary's URL/, taking);
    } finally {
      await gateway.close();
    }
  });
});
