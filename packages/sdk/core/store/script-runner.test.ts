import { expect, onTestFinished, test, vi } from "vitest";
import { restStore } from "./rest-store.ts";
import { traitsOf } from "./server-capabilities.ts";
import { KEY_LOCKING, type Script } from "./store.ts";

const script: Script = { name: "test", source: "return 1", digest: "plain", keyLockingDigest: "flagged" };

function server({
  knowsFlag = false,
  refusal = "ERR Unexpected flag in script shebang: allow-key-locking",
} = {}) {
  const cached = new Set<string>();
  const commands: string[] = [];
  const fetch: typeof globalThis.fetch = async (_, init) => {
    const [verb = "", text = ""] = JSON.parse(String(init?.body)) as string[];
    const isFlagged = text === "flagged" || text.startsWith(KEY_LOCKING);
    const digest = isFlagged ? "flagged" : "plain";
    commands.push(`${verb} ${digest}`);
    const refuse = (error: string) => Response.json({ error }, { status: 400 });
    if (verb === "EVALSHA" && !cached.has(digest)) return refuse("NOSCRIPT No matching script.");
    if (isFlagged && !knowsFlag) return refuse(refusal);
    cached.add(digest);
    return Response.json({ result: 1 });
  };
  return { commands, fetch, flush: () => cached.clear() };
}

const run = (url: string, fetch?: typeof globalThis.fetch) =>
  restStore({ url, token: "token", ...(fetch && { fetch }) }).run(script, ["key"], []);

test.each([
  [true, "flagged"],
  [false, "plain"],
])(
  "concurrent calls share the requests that load a script (server supports allow-key-locking: %s)",
  async (knowsFlag, digest) => {
    const { commands, fetch } = server({ knowsFlag });
    const store = restStore({ url: "https://store.invalid", token: "token", fetch });
    const replies = await Promise.all(Array.from({ length: 20 }, () => store.run(script, [], [])));
    expect(replies).toEqual(Array(20).fill(1));
    for (const source of new Set([digest, "flagged"]))
      expect(commands.filter((command) => command === `EVAL ${source}`)).toHaveLength(1);
    expect(commands).toHaveLength(knowsFlag ? 21 : 23);
    commands.length = 0;
    await store.run(script, [], []);
    expect(commands).toEqual([`EVALSHA ${digest}`]);
  },
);

test.each([
  ["Kvrocks rejects the flag", "ERR Unknown flag given: allow-key-locking"],
  ["the server returns Lua's own syntax error", "ERR user_script:2: unexpected symbol near '#'"],
])("a script is resent without allow-key-locking if %s", async (_, refusal) => {
  const { commands, fetch } = server({ refusal });
  expect(await run("https://store.invalid", fetch)).toBe(1);
  expect(commands).toEqual(["EVALSHA flagged", "EVAL flagged", "EVALSHA plain", "EVAL plain"]);
});

test("a script keeps allow-key-locking if Lua's syntax error is about something other than the shebang", async () => {
  const { commands, fetch } = server({ refusal: "ERR user_script:2: unexpected symbol near ')'" });
  await expect(run("https://store.invalid", fetch)).rejects.toThrow("unexpected symbol");
  expect(commands).not.toContain("EVALSHA plain");
});

test("calls to a loaded script are sent concurrently, and only one resends the source after a cache flush", async () => {
  const { commands, fetch, flush } = server({ knowsFlag: true });
  const store = restStore({ url: "https://store.invalid", token: "token", fetch });
  await store.run(script, [], []);
  commands.length = 0;
  flush();
  const calls = Array.from({ length: 5 }, () => store.run(script, [], []));
  expect(commands).toHaveLength(5);
  await Promise.all(calls);
  expect(commands.filter((command) => command.startsWith("EVAL "))).toHaveLength(1);
});

test("a waiting call sends the script source itself if another call's EVAL gets no reply", async () => {
  const { fetch } = server();
  let lost = 0;
  const silent: typeof fetch = (url, init) =>
    String(init?.body).startsWith('["EVAL"') && lost++ === 0 ? new Promise(() => {}) : fetch(url, init);
  const store = restStore({ url: "https://store.invalid", token: "token", fetch: silent });
  vi.useFakeTimers();
  try {
    void store.run(script, [], []).catch(() => {});
    const second = store.run(script, [], []);
    await vi.advanceTimersByTimeAsync(1000);
    expect(await second).toBe(1);
  } finally {
    vi.useRealTimers();
  }
});

test("only one concurrent call sends the script source, even if the first request is slow", async () => {
  vi.useFakeTimers().setTimerTickMode("nextTimerAsync");
  onTestFinished(() => void vi.useRealTimers());
  const { commands, fetch } = server({ knowsFlag: true });
  let requests = 0;
  const slowAtFirst: typeof fetch = async (url, init) => {
    await new Promise((resolve) => setTimeout(resolve, requests++ === 0 ? 1500 : 10));
    return fetch(url, init);
  };
  const store = restStore({ url: "https://store.invalid", token: "token", fetch: slowAtFirst });
  const replies = await Promise.all(Array.from({ length: 20 }, () => store.run(script, [], [])));
  expect(replies).toEqual(Array(20).fill(1));
  expect(commands.filter((command) => command.startsWith("EVAL "))).toHaveLength(1);
});

test("stores with the same URL share the detected allow-key-locking support, unless they use a custom fetch", async () => {
  const { commands, fetch } = server();
  vi.stubGlobal("fetch", fetch);
  try {
    await run("https://one.invalid/db");
    expect(commands.splice(0)).toEqual(["EVALSHA flagged", "EVAL flagged", "EVALSHA plain", "EVAL plain"]);
    await run("https://one.invalid/db");
    expect(commands.splice(0)).toEqual(["EVALSHA plain"]);
    for (const another of [
      () => run("https://one.invalid/other"),
      () => run("https://one.invalid/db", fetch),
    ]) {
      await another();
      expect(commands.splice(0)).toEqual(["EVALSHA flagged", "EVAL flagged", "EVALSHA plain"]);
    }
  } finally {
    vi.unstubAllGlobals();
  }
});

test("traitsOf reports that WAIT covers all connections on Upstash, but not on a lookalike host", () => {
  expect(traitsOf("https://eu1-db.upstash.io/").joined).toBe(true);
  expect(traitsOf("https://upstash.io.example/").joined).toBe(false);
});
