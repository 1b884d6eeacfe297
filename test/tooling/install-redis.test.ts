import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { installRedisServer } from "../../scripts/installers/redis-server.ts";

// Tests `npm start` and `npm test` on a machine without Redis or a conda-forge installer.

function useBareMachine(programs: readonly string[]): string {
  const folder = mkdtempSync(join(tmpdir(), "holdfast's machine-"));
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  });
  mkdirSync(join(folder, "bin"));
  for (const name of programs) symlinkSync(join("/usr/bin", name), join(folder, "bin", name));
  vi.stubEnv("PATH", join(folder, "bin"));
  return join(folder, "node_modules");
}

it.runIf(existsSync("/usr/bin/apt-get"))(
  "installRedisServer unpacks Debian's Redis into node_modules if conda isn't available",
  { timeout: 300_000 },
  () => {
    const modules = useBareMachine(
      readdirSync("/usr/bin").filter((name) => !/redis|valkey|mamba|conda/.test(name)),
    );
    installRedisServer(modules);
    const version = execFileSync(join(modules, ".bin/redis-server"), ["--version"], { encoding: "utf8" });
    expect(version).toMatch(/^Redis server v=/);
  },
);

it("installRedisServer throws an error naming micromamba and apt-get if neither is installed", () => {
  expect(() => installRedisServer(useBareMachine([]))).toThrow(
    /micromamba was not found.*apt-get was not found/,
  );
});
