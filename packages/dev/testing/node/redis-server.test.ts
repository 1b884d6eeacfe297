import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { isProcessAlive } from "../../gateway/test-client.ts";
import { startRedisCluster, startReplicatedRedis } from "./cluster-and-replicas.ts";
import { engines, type RedisServer, redisServerPath, startRedisServer } from "./index.ts";
import { exchange } from "./redis-process.ts";
import { realRedis } from "./redis-test-engines.ts";

const servers: RedisServer[] = [];

async function start(...options: Parameters<typeof startRedisServer>): Promise<RedisServer> {
  const server = await startRedisServer(...options);
  servers.push(server);
  return server;
}

async function ask(port: number, ...commands: string[]): Promise<string[]> {
  const replies = await exchange(port, commands.map((command) => `${command}\r\n`).join(""));
  return replies.split("\r\n").slice(0, -2);
}

afterEach(async () => {
  await Promise.all(servers.splice(0).map((server) => server.stop()));
});

// If the binary is missing, `npm test` explains it before any suite runs.
describe.skipIf(redisServerPath() === null)("startRedisServer", () => {
  it("starts a ready server on its own local port with snapshots disabled", async () => {
    const [one, two] = await Promise.all([start(), start()]);
    expect(one.port).not.toBe(two.port);
    expect(one.url).toBe(`redis://127.0.0.1:${one.port}`);
    expect(await ask(one.port, "PING", "CONFIG GET save")).toEqual(["+PONG", "*2", "$4", "save", "$0", ""]);
    expect(await ask(one.port, "INFO server")).toContain(`process_id:${one.pid}`);
  });

  it("stop() ends the process, removes its data and can be called twice", async () => {
    const server = await start();
    const folder = (await ask(server.port, "CONFIG GET dir"))[4] ?? "";
    expect(existsSync(folder)).toBe(true);
    await Promise.all([server.stop(), server.stop()]);
    expect(isProcessAlive(server.pid)).toBe(false);
    expect(existsSync(folder)).toBe(false);
    await expect(server.restart()).rejects.toThrow("stopped");
  });

  it("restarts on the same port with its data after a crash", async () => {
    const server = await start({ args: ["--appendonly", "yes", "--appendfsync", "always"] });
    const before = server.pid;
    await ask(server.port, "SET k v");
    await server.kill();
    expect(isProcessAlive(before)).toBe(false);
    await server.restart();
    expect(server.pid).not.toBe(before);
    expect(await ask(server.port, "GET k")).toEqual(["$1", "v"]);
  });

  it("restarts a server that was suspended with SIGSTOP", async () => {
    const server = await start();
    await server.kill("SIGSTOP");
    await server.restart();
    expect(await ask(server.port, "PING")).toEqual(["+PONG"]);
  });

  it("rejects with the cause if the server can't start", async () => {
    await expect(startRedisServer({ args: ["--no-such-option", "1"] })).rejects.toThrow("no-such-option");
  });

  it("rejects if another server is already using the port", async () => {
    const other = createServer((socket) => socket.on("error", () => {}).end("+PONG\r\nprocess_id:1\r\n"));
    await once(other.listen(0, "127.0.0.1"), "listening");
    const { port } = other.address() as { port: number };
    try {
      await expect(startRedisServer({ port })).rejects.toThrow("in use");
    } finally {
      other.close();
    }
  });

  it("leaves no process and no folder if the test process is killed", async () => {
    const entry = JSON.stringify(new URL("./index.ts", import.meta.url).href);
    const code = `import { startRedisServer } from ${entry};
      const server = await startRedisServer();
      console.log(server.pid + " " + server.port);
      setInterval(() => {}, 1000);`;
    const parent = spawn(process.execPath, ["--input-type=module", "-e", code], {
      stdio: ["ignore", "pipe", "inherit"],
    });
    const [line] = (await once(parent.stdout, "data")) as [Buffer];
    const [pid = 0, port = 0] = line.toString().trim().split(" ").map(Number);
    const folder = (await ask(port, "CONFIG GET dir"))[4] ?? "";
    expect(isProcessAlive(pid)).toBe(true);
    parent.kill("SIGKILL");
    await vi.waitFor(() => expect([isProcessAlive(pid), existsSync(folder)]).toEqual([false, false]), 5_000);
  });
});

describe("startReplicatedRedis", () => {
  if (!realRedis()) return;

  it("starts a synchronized replica that accepts writes after its promotion", async () => {
    await using redis = await startReplicatedRedis({ replicas: 1 });
    const [replica] = redis.replicas as [typeof redis.primary];
    expect(await ask(redis.primary.port, "SET k v", "WAIT 1 5000")).toContain(":1");
    expect(await ask(replica.port, "GET k")).toContain("v");
    expect((await ask(replica.port, "SET k w"))[0]).toMatch(/^-READONLY/);
    await redis.primary.kill();
    await redis.promote(replica);
    expect((await ask(replica.port, "SET k w"))[0]).toBe("+OK");
    await Promise.all([redis.stop(), redis.stop()]);
    expect(await exchange(replica.port, "PING\r\n")).toBe("");
  });

  it.each([0, 9, 1.5])("rejects a replica count of %s", async (replicas) => {
    await expect(startReplicatedRedis({ replicas })).rejects.toThrow(
      "replicas must be an integer from 1 to 8",
    );
  });
});

describe("startRedisCluster", () => {
  if (!realRedis()) return;

  it("starts a cluster that divides the hash slots among its masters, and stops it", async () => {
    const cluster = await startRedisCluster({ masters: 3, args: ["--maxclients", "500"] });
    try {
      for (const [key, slot] of [
        ["foo", 12182],
        ["{b}", 3300],
        ["{hello}", 866],
      ] as const) {
        expect(await ask(cluster.masters[0]?.port ?? 0, `CLUSTER KEYSLOT ${key}`)).toEqual([`:${slot}`]);
        for (const master of cluster.masters) {
          const owner = cluster.masterOf(slot);
          const moved = `-MOVED ${slot} 127.0.0.1:${owner.port}`;
          expect(await ask(master.port, `SET ${key} value`)).toEqual([master === owner ? "+OK" : moved]);
        }
      }
      expect(await exchange(cluster.masters[1]?.port ?? 0, "CONFIG GET maxclients\r\n")).toContain("500");
    } finally {
      await cluster.stop();
    }
    for (const { port } of cluster.masters) expect(await exchange(port, "PING\r\n")).toBe("");
    await cluster.stop();
  });

  it.each([2, 17, 3.5, Number.NaN])("rejects a master count of %d", async (masters) => {
    await expect(startRedisCluster({ masters })).rejects.toThrow("3 to 16");
  });
});

describe.skipIf(redisServerPath() === null)("engines() with redis-server installed", () => {
  it("returns redis-server as the only engine", async () => {
    const all = engines();
    expect(all.map(({ name }) => name)).toEqual(["redis-server"]);
    const [real] = await Promise.all(all.map((engine) => engine.start()));
    expect(real?.redisUrl).toMatch(/^redis:\/\/127\.0\.0\.1:\d+$/);
    await real?.stop();
  });
});

describe("engines() without redis-server installed", () => {
  let folder = "";
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "holdfast-path-"));
    vi.stubEnv("PATH", folder);
    vi.stubEnv("HOLDFAST_REDIS_SERVER", "");
  });
  afterEach(() => {
    rmSync(folder, { recursive: true });
    vi.unstubAllEnvs();
    vi.restoreAllMocks();
  });

  it("falls back to embedded Valkey and warns that some tests won't run", () => {
    vi.stubEnv("CI", "false");
    const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
    expect(engines().map(({ name }) => name)).toEqual(["embedded Valkey"]);
    expect(warn.mock.calls.flat().join()).toContain("NOT RUN");
  });

  it("throws in CI", () => {
    vi.stubEnv("CI", "true");
    expect(() => engines()).toThrow("cannot run");
  });
});
