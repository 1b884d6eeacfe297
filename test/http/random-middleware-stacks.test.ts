import fc from "fast-check";
import type { MiddlewareHandler } from "hono";
import { expect, inject, it } from "vitest";
import { createLocks, restStore } from "../../packages/sdk/core/index.ts";
import { idempotency } from "../../packages/sdk/http/hono/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { type HandlerRun, play, type Scene, scene, TIMEOUT_MS } from "./random-hono-apps.ts";

const LOCK_AT_MOST_MS = 2000;
/** Each test takes about ten seconds on an idle machine. */
const TEST_LIMIT_MS = 180_000;

const REFUSAL: Scene["onError"] = { status: 408, retryAfter: false };
const SUCCESS: HandlerRun = {
  answer: { status: 200, retryAfter: false },
  how: "c.json",
  durationMs: 0,
  streamMs: 300,
};
const PLAIN_SCENE: Scene = {
  before: [],
  between: [],
  after: [],
  shape: "plain",
  onError: REFUSAL,
  onErrorSetsStatus: false,
  callerLeaves: false,
  locked: false,
  lockComesFirst: false,
  lockTimeoutMs: undefined,
  timeoutMs: undefined,
  waitMs: 0,
  runs: [SUCCESS, SUCCESS],
  gapsMs: [0, 700],
  debitMs: undefined,
};
/** Scenes that few seeds generate. */
const RARE_SCENES: Scene[] = [
  // A 503 releases the key even without Retry-After.
  { ...PLAIN_SCENE, runs: [{ ...SUCCESS, answer: { status: 503, retryAfter: false } }, SUCCESS] },
  // The handler must not inherit a race's 408 after `timeoutMs` has elapsed too.
  {
    ...PLAIN_SCENE,
    shape: "combined",
    between: [{ kind: "a race with c.status", answer: REFUSAL }],
    lockComesFirst: true,
    timeoutMs: TIMEOUT_MS,
    runs: [{ ...SUCCESS, how: "c.json without a status", durationMs: 400 }, SUCCESS],
  },
  // `timeoutMs` elapses during middleware that `lockRoute` can't see.
  {
    ...PLAIN_SCENE,
    shape: "combined",
    locked: true,
    lockComesFirst: true,
    timeoutMs: TIMEOUT_MS,
    debitMs: 400,
  },
  // A handler that starts after `timeoutMs` inherits an earlier Retry-After, which must not release the key.
  {
    ...PLAIN_SCENE,
    before: [{ kind: "sets Retry-After", answer: REFUSAL }],
    timeoutMs: TIMEOUT_MS,
    debitMs: 400,
    runs: [{ ...SUCCESS, answer: { status: 500, retryAfter: false } }, SUCCESS],
  },
  // A race swallows the 504 that `idempotency` throws while it's reading the handler's body.
  {
    ...PLAIN_SCENE,
    shape: "combined",
    before: [{ kind: "slow before", answer: REFUSAL }],
    between: [{ kind: "a race with c.status", answer: REFUSAL }],
    locked: true,
    lockComesFirst: true,
    timeoutMs: TIMEOUT_MS,
    runs: [{ ...SUCCESS, how: "streams much, with stream()", streamMs: 3000 }, SUCCESS],
  },
];

onEveryEngine("idempotency() and lockRoute() in randomly generated Hono apps", (fixture) => {
  const store = () => restStore({ url: fixture.gateway.url, token: TOKEN });
  // Each scenario takes several seconds.
  const numRuns = inject("time") === "virtual" ? 150 : 4;
  /** Inside one `every()`, a middleware's response is indistinguishable from the handler's unless it's thrown. */
  const canBeFollowed = ({ shape, between, after }: Scene) =>
    shape !== "all combined" ||
    [...between, ...after].every(({ kind }) => ["timeout", "validator", "audit log"].includes(kind));

  /** Inside one `every()`, a late stream is invisible if an upstream timeout returns instead of throwing. */
  const hidesLateStream = ({ shape, before }: Scene) =>
    shape === "all combined" && before.some(({ kind }) => kind.startsWith("a race"));

  /** Inside `every()`, the response of a timeout after `idempotency` counts as the handler's, and can release the key. */
  const hasHiddenTimeout = ({ shape, between, after, lockComesFirst, locked }: Scene) =>
    shape === "combined" &&
    [...(lockComesFirst || locked ? [] : between), ...after].some(
      ({ kind }) => kind === "timeout" || kind.startsWith("a race"),
    );

  /** If a timeout calls `c.status()` before the handler starts, a response without its own status can inherit that one. */
  function inheritsTimeoutStatus({ before, between, after, debitMs = 0, runs }: Scene): boolean {
    const kinds = [...before, ...between, ...after].map(({ kind }) => kind);
    const startsLate = debitMs > TIMEOUT_MS || kinds.filter((kind) => kind === "slow before").length > 1;
    return (
      startsLate &&
      kinds.includes("a race with c.status") &&
      runs.some(({ how }) => how === "c.json without a status")
    );
  }

  /**
   * If a timeout before `lockRoute` returns while slow middleware is delaying the handler's stream, Hono sends that
   * stream without `lockRoute` seeing its end. The Hono guide states this limit.
   */
  function sendsStreamEarly({ before, between, after, lockComesFirst, runs }: Scene): boolean {
    const [upstream, downstream] = lockComesFirst
      ? [before, [...between, ...after]]
      : [[...before, ...between], after];
    return (
      upstream.some(({ kind }) => kind.startsWith("a race")) &&
      downstream.some(({ kind }) => kind === "slow after") &&
      runs.some(({ how }) => how.startsWith("streams"))
    );
  }

  /** Excludes apps where upstream middleware can drop a stream unread, which may hold the lock for `maxHoldMs`. */
  function showsEveryEnd({ shape, before, between, after }: Scene): boolean {
    const mayDrop = ["replaces the response", "throws after", "slow after"];
    return (
      !shape.includes("combined") &&
      [...before, ...between].every(({ kind }) => !mayDrop.includes(kind)) &&
      [...before, ...between, ...after].every(({ kind }) => !kind.startsWith("a race"))
    );
  }

  function createGuard(
    { waitMs, timeoutMs }: Scene,
    scope: () => string,
    lockAtMostForMs = LOCK_AT_MOST_MS,
  ): MiddlewareHandler {
    const limits = { waitMs, lockAtMostForMs, ...(timeoutMs && { timeoutMs }) };
    return idempotency({ store: store(), scope, ...limits }) as MiddlewareHandler;
  }

  it("the handler and its middleware run at most once per key, not counting runs whose response indicates that no work was done", {
    timeout: TEST_LIMIT_MS,
  }, async () => {
    let repeated = 0;
    const scenes = scene.filter((drawn) => canBeFollowed(drawn) && !inheritsTimeoutStatus(drawn));
    const property = fc.asyncProperty(scenes, async (drawn) => {
      const { runs, effects, debits } = await play(
        drawn,
        store(),
        createGuard(drawn, () => "ann"),
      );
      expect(effects).toBeLessThanOrEqual(1);
      const declinedRuns = runs - effects;
      if (!hasHiddenTimeout(drawn)) expect(debits - declinedRuns).toBeLessThanOrEqual(1);
      if (runs > 1) repeated++;
    });
    const examples = RARE_SCENES.map((drawn): [Scene] => [drawn]);
    await fc.assert(property, { numRuns: numRuns + examples.length, examples });
    // Check that keys get released, because never rerunning the handler would also pass.
    expect(repeated).toBeGreaterThanOrEqual(Math.floor(numRuns / 20));
  });

  it("lockRoute runs one handler at a time", { timeout: TEST_LIMIT_MS }, async () => {
    const scenes = scene.filter(
      (drawn) => canBeFollowed(drawn) && !hidesLateStream(drawn) && !sendsStreamEarly(drawn),
    );
    const property = fc.asyncProperty(scenes, fc.boolean(), async (drawn, hasKeys) => {
      // Each request gets its own scope, so only the lock prevents overlap.
      const guard = hasKeys ? createGuard(drawn, () => crypto.randomUUID()) : undefined;
      const { mostAtOnce } = await play({ ...drawn, locked: true }, store(), guard);
      expect(mostAtOnce).toBeLessThanOrEqual(1);
    });
    await fc.assert(property, { numRuns });
  });

  const [race, honoTimeout, slowAfter] = [
    { kind: "a race with c.status", answer: REFUSAL },
    { kind: "timeout", answer: REFUSAL },
    { kind: "slow after", answer: REFUSAL },
  ] as const;
  it.each([
    ["Hono's timeout() is before it", { before: [honoTimeout] }],
    ["a timeout that returns a response is after it", { between: [race] }],
  ])("lockRoute holds the lock for a stream that slow middleware delays if %s", async (_, placement) => {
    const run: HandlerRun = { ...SUCCESS, how: "streams in new Response", durationMs: 100, streamMs: 3000 };
    const drawn = {
      ...PLAIN_SCENE,
      ...placement,
      after: [slowAfter],
      locked: true,
      lockComesFirst: true,
      runs: [run, run],
    };
    const guard = createGuard(drawn, () => crypto.randomUUID());
    expect(await play(drawn, store(), guard)).toMatchObject({ runs: 1, mostAtOnce: 1 });
  });

  it("lockRoute releases the lock after the handler finishes", { timeout: TEST_LIMIT_MS }, async () => {
    const scenes = scene.filter(showsEveryEnd);
    const property = fc.asyncProperty(scenes, fc.boolean(), async (drawn, hasKeys) => {
      // Raise `lockAtMostForMs`, because a stream canceled at that limit has no observable end.
      const guard = hasKeys ? createGuard(drawn, () => crypto.randomUUID(), 60_000) : undefined;
      const { name } = await play({ ...drawn, locked: true }, store(), guard);
      const lease = await createLocks({ store: store() }).acquire(name, { waitMs: 2000 });
      await lease.release();
    });
    await fc.assert(property, { numRuns });
  });
});
