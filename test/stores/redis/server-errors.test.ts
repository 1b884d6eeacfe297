import { createServer, type Server } from "node:net";
import { Redis } from "ioredis-6";
import { createClient } from "redis-6";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { type RedisServer, realRedis, startRedisServer } from "../../../packages/dev/testing/node/index.ts";
import { createLocks, HoldfastError, type Store } from "../../../packages/sdk/core/index.ts";
import { ioredisStore, nodeRedisStore } from "../../../packages/sdk/stores/redis/index.ts";
import { testClients } from "./client-factories.ts";

// Tests that server errors produce actionable messages.

interface Login {
  port: number;
  username?: string;
  password?: string;
}

const clients = testClients();
const stores: Record<string, (login: Login) => Store> = {
  ioredis: (login) => ioredisStore(clients.ioredis(login, { ...login, maxRetriesPerRequest: null })),
  "node-redis"({ port, ...login }) {
    const client = clients.keep(createClient({ socket: { host: "127.0.0.1", port }, RESP: 2, ...login }));
    // Some applications do not wait for the connection.
    client.connect().catch(() => {});
    return nodeRedisStore(client);
  },
};

const SECRETS = {
  password: "password-not-for-logs",
  attemptId: "attempt-not-for-logs",
  metadata: "metadata-not-for-logs",
};

const ADMIN = { password: "password-of-the-admin" };

async function refusal(store: Store): Promise<unknown> {
  const { attemptId, metadata } = SECRETS;
  const error = await createLocks({ store })
    .acquire("name-not-for-logs", { attemptId, metadata, waitMs: 3000 })
    .then(
      () => "granted",
      (error: unknown) => error,
    );
  expect(error).toBeInstanceOf(HoldfastError);
  const shown = `${(error as Error).stack} ${JSON.stringify(error, Object.getOwnPropertyNames(error))} ${String((error as Error).cause)}`;
  for (const secret of [...Object.values(SECRETS), "{name-not-for-logs}", "redis.call"])
    expect(shown).not.toContain(secret);
  return error;
}

const says = (code: string, cure: string) => ({ code, message: expect.stringContaining(cure) });

describe.each(Object.entries(stores))("server errors with %s", (_, connect) => {
  if (!realRedis()) return;
  let server: RedisServer;
  const admin = async (...command: [string, ...string[]]) => {
    const client = new Redis({ port: server.port, ...ADMIN });
    await client.call(...command).finally(() => client.disconnect());
  };
  beforeAll(async () => {
    server = await startRedisServer({ args: ["--requirepass", ADMIN.password] });
    const { password } = SECRETS;
    await admin("ACL", "SETUSER", "no-scripts", "on", `>${password}`, "~*", "&*", "+@all", "-@scripting");
    await admin("ACL", "SETUSER", "reader", "on", `>${password}`, "~*", "&*", "+@read", "+@connection");
    await admin("ACL", "SETUSER", "elsewhere", "on", `>${password}`, "~other:*", "&*", "+@all");
  });
  afterAll(() => server?.stop());

  test.each(["no-scripts", "reader", "elsewhere"])(
    "acquire rejects with unauthorized if the ACL user lacks required permissions (%s)",
    async (username) => {
      const store = connect({ port: server.port, username, password: SECRETS.password });
      expect(await refusal(store)).toMatchObject(says("unauthorized", "grant full access"));
    },
  );

  test("acquire rejects promptly with unauthorized for a wrong or missing password, despite client reconnects", async () => {
    const started = performance.now();
    for (const login of [{ username: "reader", password: `${SECRETS.password}?` }, {}])
      expect(await refusal(connect({ port: server.port, ...login }))).toMatchObject(
        says("unauthorized", "password"),
      );
    expect(performance.now() - started).toBeLessThan(5000);
  });

  test("acquire rejects with refused if the server has EVAL disabled", async () => {
    const args = ["--rename-command", "EVAL", "", "--rename-command", "EVALSHA", ""];
    await using without = await startRedisServer({ args });
    expect(await refusal(connect({ port: without.port }))).toMatchObject(says("refused", "allows EVAL"));
  });

  test("acquire rejects with refused while the server is out of memory, and works after memory is available", async () => {
    const store = connect({ port: server.port, ...ADMIN });
    // A retried test would otherwise find its attempt already canceled.
    await admin("FLUSHALL");
    await admin("CONFIG", "SET", "maxmemory", "1");
    expect(await refusal(store)).toMatchObject(says("refused", "out of memory"));
    await admin("CONFIG", "SET", "maxmemory", "0");
    expect(await createLocks({ store }).request("works-again", () => "done")).toBe("done");
  });
});

describe.each(Object.entries(stores))("errors from unsupported or failing servers with %s", (_, connect) => {
  const servers: Server[] = [];
  afterAll(() => {
    for (const server of servers) server.close();
  });

  // Starts a fake server that completes the handshake, then replies to scripts with the given errors.
  async function answering(...errors: string[]): Promise<Login> {
    const server: Server = createServer((socket) => {
      socket.on("error", () => {});
      let scripts = 0;
      socket.on("data", (data) => {
        for (const [command] of String(data).matchAll(
          /(?<=\r\n)(EVALSHA|EVAL|INFO|CLIENT|HELLO|SELECT|SUBSCRIBE)(?=\r\n)/gi,
        ))
          socket.write(
            /^EVAL/i.test(command)
              ? `-${errors[Math.min(scripts++, errors.length - 1)]}\r\n`
              : /^INFO/i.test(command)
                ? "$17\r\nredis_version:5.0\r\n"
                : /^HELLO/i.test(command)
                  ? "-ERR unknown command `HELLO`\r\n"
                  : "+OK\r\n",
          );
      });
    });
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    servers.push(server);
    return { port: (server.address() as { port: number }).port };
  }

  const cases: [string, string[], string, string][] = [
    [
      "Redis 5, which lacks KEEPTTL",
      [
        "NOSCRIPT No matching script. Please use EVAL.",
        "ERR Error compiling script (new function): user_script:1: unexpected symbol near '#' ",
        "NOSCRIPT No matching script. Please use EVAL.",
        "ERR Error running script (call to f_0a): @user_script:12: @user_script: 12: ERR syntax error ",
      ],
      "refused",
      "Redis 6.2 or newer",
    ],
    [
      "Redis 4, which replicates scripts verbatim",
      [
        "ERR Error running script (call to f_0a): @user_script:1: Write commands not allowed after non deterministic commands. Call redis.replicate_commands()",
      ],
      "refused",
      "Redis 6.2 or newer",
    ],
    [
      "a cluster node reached with a non-cluster client",
      ["MOVED 1234 10.0.0.1:6379"],
      "refused",
      "use new Cluster",
    ],
    ["a proxy whose upstream server is down", ["upstream failure"], "unavailable", "didn't respond"],
  ];
  test.each(cases)(
    "acquire rejects with an error that explains the problem for %s",
    async (_, errors, code, cure) => {
      expect(await refusal(connect(await answering(...errors)))).toMatchObject(says(code, cure));
    },
  );
});
