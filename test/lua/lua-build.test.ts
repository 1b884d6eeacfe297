import * as fc from "fast-check";
import { beforeAll, describe, expect, it } from "vitest";
import {
  bootValkey,
  type ValkeyConnection,
} from "../../packages/dev/testing/simulation/in-process-valkey.ts";
import { extendScript } from "../../packages/sdk/core/commands/scripts.generated.ts";
import { KEY_LOCKING } from "../../packages/sdk/core/store/store.ts";
import { createLinker } from "../../scripts/lua/linker.ts";
import { describeErrorLine } from "../../scripts/lua/locate-error-line.ts";
import { pathOfModule, readFile } from "../../scripts/lua/source-files.ts";

const MODULE = "jobs.job-list";

let server: ValkeyConnection;
beforeAll(async () => {
  server = (await bootValkey(Date.now)).connect();
});

/** Builds a script. `module` replaces a real module that no other module requires. */
function build(script: string, module = "local Sample = {}\nreturn Sample"): string {
  const files = new Map([
    ["sample.lua", `local Sample = require('${MODULE}')\n${script}`],
    [pathOfModule(MODULE), module],
  ]);
  const parts = createLinker((path) => files.get(path) ?? readFile(path))("sample.lua");
  return parts.map(({ text }) => text).join("");
}

const run = (source: string, ...args: string[]) => server.call("EVAL", source, "0", ...args);

describe("the Lua script build", () => {
  it.each([
    "local x = 1 do local x = x + 1 local y = x end local z = 5 return { x, z }",
    "local x = 1 local function read() return x end local x = 2 return { read(), x }",
    "local function sum(n) if n == 0 then return 0 end return n + sum(n - 1) end return sum(4)",
    "local key = 'k' local t = { key = 1, [key] = 2, key } return { t.key, t[key], t[1] }",
    "local n = 0 repeat local is_done = n > 2 n = n + 1 until is_done return n",
    "local i, all = 2, {} for i = i, i + 2 do all[#all + 1] = i end return { i, all }",
    "local v = { 7, 8 } local sum = 0 for _, v in ipairs(v) do sum = sum + v end return sum",
    "local len = 'abc' return { len:len(), 1 .. 2, 3 - -1, 'a' .. 0.5, ' -- x  y ' }",
    "local function rest(_, ...) return 'x' .. ... end return rest(1, 2)",
    "local Sample = { inner = 3 } return Sample.inner",
  ])("preserves the behavior of: %s", (lua) => {
    const expected = run(lua);
    expect(expected).not.toBeInstanceOf(Error);
    expect(run(build(lua))).toEqual(expected);
  });

  const COUNTER = `local Sample = { STEP = 2 }
    local count
    local FIRST, UNUSED = 10, 'other'
    function Sample.next() count = (count or FIRST) + Sample.STEP return count end
    function Sample.late() return 'late' end
    function Sample.never() return 'never' end
    return Sample`;

  it("preserves a module's state and constants", () => {
    expect(run(build("return { Sample.next(), Sample.next(), Sample.STEP }", COUNTER))).toEqual([12, 14, 2]);
  });

  it("omits unused functions, and delays each definition until it's needed", () => {
    const source = build("if Sample.next() > 0 then return 'early' end\nreturn Sample.late()", COUNTER);
    expect(source).not.toContain("'never'");
    expect(source.indexOf("'late'")).toBeGreaterThan(source.indexOf("'early'"));
  });

  const ONCE_NAMED = `local Sample = {}
    local GREETING, log = 'hello', {}
    local FAREWELL = 'bye'
    local function note(...) log[#log + 1] = table.concat({ ... }, '+') end
    local function twice(x) return x, x end
    local function rare() return 'rare' end
    local function down(n) if n == 0 then return 0 end return down(n - 1) end
    function Sample.run(x)
      local y = tostring(x)
      note(twice(y))
      if x == 0 then return rare() end
      return { log[1], y, GREETING, FAREWELL:upper(), down(3) }
    end
    return Sample`;

  it("inlines a function that is referenced once, without capturing the caller's locals", () => {
    const source = build("return Sample.run(7)", ONCE_NAMED);
    expect(run(source)).toEqual(["7+7", "7", "hello", "BYE", 0]);
    expect(source.indexOf("'rare'")).toBeGreaterThan(source.indexOf("==0 then return("));
  });

  it.each([
    ["return Sample.misspelled()", undefined, /sample\.lua:2: the module jobs\.job-list has no "misspelled"/],
    ["return Sample[ARGV[1]]", undefined, /sample\.lua:2: .* can only be used as `Module\.name`/],
    [
      "return 1",
      "local Sample = {}\nredis.call('PING')\nreturn Sample",
      /job-list\.lua: line 2: .* function/,
    ],
    ["return 1 +", undefined, /sample\.lua: \[2:\d+\]/],
  ])(
    "throws an error with the file and line if a script or module is invalid: %s",
    (script, module, message) => {
      expect(() => build(script, module)).toThrow(message);
    },
  );

  // Valkey doesn't recognize Upstash's flag, but counts the flag's line the same way.
  it.each([
    ["without key locking", ""],
    ["with key locking", KEY_LOCKING.replace(/ flags=.*/, "")],
  ])("maps a server error's line number back to the Lua source (%s)", (kind, firstLine) => {
    server.call("SET", "lock", "mutex 1 1 1 1 9999999999999 owner attempt 5 - - - 0 0 0 0 0 -");
    const keys = ["lock", "lock:queue", "lock:holders", "lock:expiries", "lock:gone"];
    const source = firstLine + extendScript.source;
    const error = server.call("EVAL", source, "5", ...keys, "attempt", "owner", "no number");
    const line = Number(/script:(\d+)/.exec(String(error))?.[1]);
    const answers = describeErrorLine("extend", line).split("\n\n");
    const answer = answers.find((one) => one.includes(kind));
    expect(answer).toMatch(/lib\/holders\.lua:\d+: if holder\.expires_at >= .* ttl_ms then/);
  });
});

describe("build-time specialization of Form.encode and Form.decode", () => {
  // `unnamed` hides the form from the build, so the loops in delimited.lua run.
  const formModule = (separator: string) => `local Form = require('locks.delimited')
    local Sample = {}
    local NAMED = { separator = '${separator}', fields = { { 'a', tostring }, { 'n', tonumber }, { 'z', tostring } } }
    local function unnamed()
      return { separator = '${separator}', fields = { { 'a', tostring }, { 'n', tonumber }, { 'z', tostring } } }
    end
    function Sample.built(text)
      local values = Form.decode(NAMED, text)
      return values and { values.a, type(values.n), values.z, Form.encode(NAMED, values) }
    end
    function Sample.plain(text)
      local values = Form.decode(unnamed(), text)
      return values and { values.a, type(values.n), values.z, Form.encode(unnamed(), values) }
    end
    return Sample`;

  it.each([" ", ","])(
    "gives the same results as the generic code in delimited.lua with the separator %j",
    async (separator) => {
      const built = build("return Sample.built(ARGV[1])", formModule(separator));
      const plain = build("return Sample.plain(ARGV[1])", formModule(separator));
      expect([built, plain].map((source) => source.includes("separator"))).toEqual([false, true]);
      const field = fc.constantFrom("", "0", "-3", "1.5", "1800000000000001", "x", "é%1\t\n\0", " ", ",");
      const outcomes = new Set<boolean>();
      await fc.assert(
        fc.property(fc.array(field, { maxLength: 5 }), (fields) => {
          const expected = run(plain, fields.join(separator));
          expect(run(built, fields.join(separator))).toEqual(expected);
          outcomes.add(Array.isArray(expected));
        }),
        { numRuns: 500 },
      );
      expect(outcomes).toEqual(new Set([true, false]));
    },
  );
});
