import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { DUMP_PAYLOADS, keyTtlsCheck } from "../../packages/cli/doctor/checks/key-ttls.ts";
import { sha1Check } from "../../packages/cli/doctor/checks/required-commands.ts";
import {
  isFirstDuplicateCheck,
  jobDuplicateCheck,
  onceDuplicateCheck,
} from "../../packages/cli/doctor/checks/run-once-deduplication.ts";
import { scriptErrorsCheck } from "../../packages/cli/doctor/checks/script-errors.ts";
import { scriptMemoryCheck } from "../../packages/cli/doctor/checks/script-memory.ts";
import type { Check } from "../../packages/cli/doctor/checks-and-findings.ts";
import { type DoctorDatabase, restDatabase } from "../../packages/cli/doctor/database-client.ts";
import { runChecks } from "../../packages/cli/doctor/run-checks.ts";
import { onRealEngine, TOKEN } from "../support/fixture.ts";
import {
  LUA_ERROR_EXPRESSIONS,
  withPcallErrorsAs,
  withRewrittenScripts,
} from "../support/lua-script-rewriter.ts";

onRealEngine("holdfast doctor on a server whose Lua scripting differs from Redis", (f) => {
  /** Runs a check on Redis, rewriting each script to emulate a different server. */
  async function check(which: Check, change: (source: string) => string) {
    const real = restDatabase(f.gateway.url, TOKEN);
    const ask: DoctorDatabase["ask"] = ([name = "", source = "", ...rest], limitMs) =>
      real.ask([name, name === "EVAL" ? change(source) : source, ...rest], limitMs);
    const newStore = async () => withRewrittenScripts(await real.newStore(), change);
    const options = { namespace: "holdfast", scriptLimit: false, signal: new AbortController().signal };
    const { findings, keysLeft } = await runChecks({ ...real, ask, newStore }, [which], options);
    expect(keysLeft).toBe(0);
    return findings[0];
  }

  it.each(LUA_ERROR_EXPRESSIONS)(
    "reports an error if redis.pcall returns %s for a failed command",
    async (form) => {
      expect(await check(scriptErrorsCheck, withPcallErrorsAs(form))).toMatchObject({
        status: "problem",
        severity: "error",
      });
    },
  );

  it.each([onceDuplicateCheck, jobDuplicateCheck, isFirstDuplicateCheck])(
    "reports an error if a duplicate call runs again in the $id check",
    async (which) => {
      const forgetting = (source: string) => `
      if redis.call('TYPE', KEYS[1]).ok == 'string' and #KEYS == 1 then redis.call('DEL', KEYS[1]) end
      for _, key in ipairs(KEYS) do
        if redis.pcall('HGET', key, 'state') == 'succeeded' then redis.call('DEL', unpack(KEYS)) end
      end
      ${source}`;
      const found = expect.stringContaining("2 times");
      expect(await check(which, forgetting)).toMatchObject({ status: "problem", severity: "error", found });
    },
  );

  it("reports that jobs still run if redis.sha1hex is missing", async () => {
    const withoutSha1 = (source: string) =>
      `local redis = { call = redis.call, pcall = redis.pcall }\n${source}`;
    expect(await check(jobDuplicateCheck, withoutSha1)).toMatchObject({ status: "fine" });
    const cure = expect.stringContaining("jobs run");
    expect(await check(sha1Check, withoutSha1)).toMatchObject({ status: "not-supported", cure });
  });

  /** Replaces the RESTORE call for `dump` with the Lua expression `instead`. */
  const restoring = (dump: string, instead: string) => (source: string) =>
    `
    local real = redis
    local redis = { pcall = function(name, key, ...)
      if name == 'RESTORE' and select(2, ...) == '${dump}' then return ${instead} end
      return real.pcall(name, key, ...)
    end }
    ${source}`;

  it.each(DUMP_PAYLOADS)(
    "reports an error if RESTORE creates a string instead of $what",
    async ({ what, dump }) => {
      const finding = await check(keyTtlsCheck, restoring(dump, "real.call('SET', key, 'x', 'PX', 10000)"));
      expect(finding).toMatchObject({
        status: "problem",
        severity: "error",
        found: expect.stringContaining(what),
      });
    },
  );

  it.each(DUMP_PAYLOADS)("reports a warning if RESTORE rejects $what", async ({ dump }) => {
    const finding = await check(keyTtlsCheck, restoring(dump, "{ err = 'ERR foreign payload' }"));
    expect(finding).toMatchObject({ severity: "warning", found: "ERR foreign payload" });
  });

  it.each([
    [4000, { status: "fine", data: { bytes: 2_500_000 } }],
    [2400, { status: "problem", severity: "warning", data: { bytes: 1_400_000 } }],
    [1000, { status: "problem", severity: "warning", cure: expect.stringContaining("acquireAll") }],
    [50, { status: "problem", severity: "error", found: expect.stringContaining("too much") }],
    [-1, { status: "unknown", severity: "warning" }],
  ])("reports the expected finding for a script memory limit of %i kB", async (limitKb, expected) => {
    const limited = (source: string) => `
      collectgarbage()
      collectgarbage('stop')
      local before = collectgarbage('count')
      local result = (function() ${source} end)()
      local used = collectgarbage('count') - before
      collectgarbage('restart')
      return used > ${limitKb} and redis.error_reply('ERR too much') or result`;
    expect(await check(scriptMemoryCheck, limited)).toMatchObject(expected);
  });
});

it("holdfast doctor checks every RESTORE payload that the Lua scripts use", () => {
  const packages = join(import.meta.dirname, "../../packages/");
  const lua = globSync(`${packages}{sdk,service}/*/lua/**/*.lua`).map((file) => readFileSync(file, "utf8"));
  // A dump ends with its version and a checksum.
  const checksums = (text: string) => new Set(text.match(/\\006\\000(\\\d{3}){8}/g));
  expect(checksums(DUMP_PAYLOADS.map(({ dump }) => dump).join())).toEqual(checksums(lua.join()));
});
