import { afterEach, describe, expect, it, vi } from "vitest";
import { run } from "./commander-program.ts";

afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

/** Runs the CLI in-process and captures its output. */
async function runHoldfast(argv: readonly string[]): Promise<{ code: number; out: string; err: string }> {
  const written = { out: "", err: "" };
  for (const [stream, key] of [
    [process.stdout, "out"],
    [process.stderr, "err"],
  ] as const)
    vi.spyOn(stream, "write").mockImplementation((text) => {
      written[key] += text;
      return true;
    });
  try {
    return { code: await run(argv, "1.2.3"), ...written };
  } finally {
    vi.restoreAllMocks();
  }
}

describe("invalid command-line arguments", () => {
  it.each([
    [["lock", "", "--", "true"], /name must not be empty/],
    [["lock", "x".repeat(513), "--", "true"], /512/],
    [["lock", "x"], /Put the command to run after --/],
    [["lock", "x", "--"], /Put the command to run after --/],
    [["lock", "x", "make", "--", "true"], /too many arguments/],
    [
      ["lock", "x", "./x.sh", "-n", "--loud"],
      /Put the command to run after --, for example: holdfast lock "x" -- make/,
    ],
    [["run", "--job", "x", "make"], /Put the command to run after --/],
    [["lock", "x", "--shell", "--", "make", "it"], /Quote the whole command/],
    [["lock", "x", "--ttl", "5", "--", "true"], /Add a unit: 5s/],
    [["lock", "x", "--ttl", "10m!", "--", "true"], /500ms, 30s, 10m, or 1h30m/],
    [["lock", "x", "--ttl", "25h", "--", "true"], /--ttl must be from 10ms to 1d\.$/m],
    [["lock", "x", "--grace", "20s", "--", "true"], /--grace must be at most 15s \(half of --ttl\)/],
    [["lock", "x", "--kind", "semaphore", "--", "true"], /must be used together/],
    [["lock", "x", "--permits", "2", "--", "true"], /must be used together/],
    [["lock", "x", "--kind", "semaphore", "--permits", "0", "--", "true"], /integer from 1/],
    [["lock", "x", "--kind", "spin", "--", "true"], /mutex, read, write, semaphore/],
    [["lock", "x", "--nope", "--", "true"], /unknown option '--nope'/],
    [["ls", "--", "true"], /Only "lock" and "run" accept a command to execute/],
    [["lss"], /unknown command 'lss'/],
    [["ls", "--watch", "30d"], /between 100ms and 24d/],
    [["run", "--job", "x", "--schedule", "0 99 * * *", "--", "true"], /hour field/],
    [
      ["run", "--job", "x", "--schedule", "* * * * *", "--time-zone", "Mars/Base", "--", "true"],
      /--time-zone must be an IANA time zone/,
    ],
    [["run", "--job", "x", "--", "true"], /needs --occurrence, or a --schedule/],
    [["run", "--job", "x", "--occurrence", "2199-01-01T00:00:00Z", "--", "true"], /is in the future/],
    [
      ["run", "--job", "x", "--occurrence", "1", "--at-most", "1m", "--at-least", "2m", "--", "true"],
      /--at-least .* \(at most --at-most\)/,
    ],
    [["run", "--job", "x", "--occurrence", "1", "--overlap", "maybe", "--", "true"], /skip, queue, allow/],
  ])("exits with code 64 and an explanation, without sending a request, for %j", async (args, message) => {
    vi.stubEnv("UPSTASH_REDIS_REST_URL", "https://x");
    vi.stubEnv("UPSTASH_REDIS_REST_TOKEN", "token");
    const sent = vi.spyOn(globalThis, "fetch").mockRejectedValue(new Error("sent"));
    const { code, out, err } = await runHoldfast(args);
    expect({ code, out }).toEqual({ code: 64, out: "" });
    expect(err).toMatch(/^holdfast: /);
    expect(err).toMatch(message);
    expect(sent).not.toHaveBeenCalled();
  });
});

it("--help and --version print to stdout and exit with code 0", async () => {
  for (const command of [["--help"], ["help", "lock"], ["run", "--help"]])
    expect(await runHoldfast(command)).toMatchObject({
      code: 0,
      out: expect.stringMatching(/^ +holdfast \w+ /m),
      err: "",
    });
  expect(await runHoldfast(["--version"])).toMatchObject({ code: 0, out: "1.2.3\n" });
});

it.each(["bash", "zsh", "fish", "powershell"])(
  "the completion command prints a completion script for %s",
  async (shell) => {
    const log = vi.spyOn(console, "log").mockImplementation(() => {});
    expect((await runHoldfast(["completion", shell])).code).toBe(0);
    expect(String(log.mock.calls[0])).toMatch(/holdfast complete '?--/);
  },
);
