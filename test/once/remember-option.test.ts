import { expect, it, onTestFinished, vi } from "vitest";
import { delayed, inBothRequestModes } from "./request-mode-helpers.ts";

const onlySuccesses = { remember: ({ ok }: Response) => ok };
const answer = (status: number) => () => new Response("text", { status, headers: { "x-reason": "early" } });
const ofNext = (digest: string) => Object.assign(new Error(digest), { digest });

inBothRequestModes("the remember option of once()", (connect, f) => {
  it.each<[string, number, (response: Response) => boolean, string]>([
    ["doesn't store a 404 if it returns false", 404, onlySuccesses.remember, "ran"],
    ["can exclude a response based on a header", 400, ({ headers }) => !headers.has("x-reason"), "ran"],
    ["stores a 500 if it returns true", 500, () => true, "remembered"],
    ["can't prevent a redirect from being stored", 303, () => false, "remembered"],
    ["stores the response if the callback throws", 404, () => JSON.parse(""), "remembered"],
  ])("%s, and every caller gets the full response", async (_, status, remember, outcome) => {
    const key = f.name();
    const call = () => connect()(key, answer(status), { remember });
    const [first, second] = [await call(), await call()];
    expect(second.outcome).toBe(outcome);
    for (const { result } of [first, second])
      expect([result.status, await result.text()]).toEqual([status, "text"]);
  });

  it.each([
    ["a 404 Response", answer(404)(), 2],
    ["notFound()", ofNext("NEXT_HTTP_ERROR_FALLBACK;404"), 2],
    ["redirect()", ofNext("NEXT_REDIRECT;replace;/done;307;"), 1],
  ])(
    "rethrows %s and, when keeping only successes, runs again unless it's a redirect",
    async (_, thrown, runs) => {
      const [key, fn] = [f.name(), vi.fn(() => Promise.reject(thrown))];
      await expect(connect()(key, fn, onlySuccesses)).rejects.toBe(thrown);
      await expect(connect()(key, fn, onlySuccesses)).rejects.toBeDefined();
      expect(fn).toHaveBeenCalledTimes(runs);
    },
  );

  it("stores a thrown 404 if it returns true", async () => {
    const digest = "NEXT_HTTP_ERROR_FALLBACK;404";
    const [key, fn] = [f.name(), vi.fn(() => Promise.reject(ofNext(digest)))];
    await expect(connect()(key, fn, { remember: () => true })).rejects.toMatchObject({ digest });
    await expect(connect()(key, fn)).rejects.toMatchObject({ digest });
    expect(fn).toHaveBeenCalledOnce();
  });

  it("isn't called for a result that isn't a Response, or for an already stored response", async () => {
    const [key, remember] = [f.name(), vi.fn(() => false)];
    await connect()(f.name(), () => ({ status: 404 }), { remember });
    await connect()(key, answer(404), { remember: () => true });
    expect((await connect()(key, answer(200), { remember })).result.status).toBe(404);
    expect(remember).not.toHaveBeenCalled();
  });

  it.each([
    [false, 3],
    [true, 1],
  ])(
    "with shareFailure: %s, gives three concurrent calls the unstored 404 from %i run(s)",
    async (shareFailure, runs) => {
      const [key, fn] = [f.name(), vi.fn(delayed(answer(404)))];
      const all = await Promise.all(
        [1, 2, 3].map(() => connect()(key, fn, { ...onlySuccesses, shareFailure })),
      );
      expect(all.map(({ result }) => result.status)).toEqual([404, 404, 404]);
      expect(fn).toHaveBeenCalledTimes(runs);
    },
  );

  it.each([
    ["resolves", async () => false],
    ["rejects", () => Promise.reject(new Error("no body"))],
  ])(
    "logs an error and stores the response if the callback returns a promise that %s",
    async (_, remember) => {
      const log = vi.spyOn(console, "error").mockImplementation(() => {});
      onTestFinished(() => log.mockRestore());
      const key = f.name();
      const call = () => connect()(key, answer(500), { remember: remember as never });
      expect([(await call()).outcome, (await call()).outcome]).toEqual(["ran", "remembered"]);
      expect(log).toHaveBeenCalledExactlyOnceWith(expect.stringMatching(/remember returned a promise.*500/));
    },
  );

  it("must be a function", async () => {
    const call = connect()(f.name(), vi.fn(), { remember: true as never });
    await expect(call).rejects.toThrow(/remember must be a function/);
  });
});
