import { expect, it, onTestFinished, vi } from "vitest";
import { inBothWays, slowly } from "./clients.ts";

const onlySuccesses = { remember: ({ ok }: Response) => ok };
const answer = (status: number) => () => new Response("text", { status, headers: { "x-reason": "early" } });
const ofNext = (digest: string) => Object.assign(new Error(digest), { digest });

inBothWays("the option remember of once", (connect, f) => {
  it.each<[string, number, (response: Response) => boolean, string]>([
    ["declines a 404", 404, onlySuccesses.remember, "ran"],
    ["declines by a header", 400, ({ headers }) => !headers.has("x-reason"), "ran"],
    ["keeps a 500", 500, () => true, "remembered"],
    ["cannot decline a redirect", 303, () => false, "remembered"],
    ["keeps the response if it throws", 404, () => JSON.parse(""), "remembered"],
  ])("%s, and each caller gets a whole response", async (_, status, remember, outcome) => {
    const key = f.name();
    const call = () => connect()(key, answer(status), { remember });
    const [first, second] = [await call(), await call()];
    expect(second.outcome).toBe(outcome);
    for (const { result } of [first, second])
      expect([result.status, await result.text()]).toEqual([status, "text"]);
  });

  it.each([
    ["a Response of 404", answer(404)(), 2],
    ["notFound()", ofNext("NEXT_HTTP_ERROR_FALLBACK;404"), 2],
    ["redirect()", ofNext("NEXT_REDIRECT;replace;/done;307;"), 1],
  ])("passes on %s that is thrown, and runs again only after an error", async (_, thrown, runs) => {
    const [key, fn] = [f.name(), vi.fn(() => Promise.reject(thrown))];
    await expect(connect()(key, fn, onlySuccesses)).rejects.toBe(thrown);
    await expect(connect()(key, fn, onlySuccesses)).rejects.toBeDefined();
    expect(fn).toHaveBeenCalledTimes(runs);
  });

  it("is not asked about data, or about a response that is already stored", async () => {
    const [key, remember] = [f.name(), vi.fn(() => false)];
    await connect()(f.name(), () => ({ status: 404 }), { remember });
    await connect()(key, answer(404));
    expect((await connect()(key, answer(200), { remember })).result.status).toBe(404);
    expect(remember).not.toHaveBeenCalled();
  });

  it.each([
    [false, 3],
    [true, 1],
  ])("with shareFailure: %s, lets three calls run %i times", async (shareFailure, runs) => {
    const [key, fn] = [f.name(), vi.fn(slowly(answer(404)))];
    const all = await Promise.all(
      [1, 2, 3].map(() => connect()(key, fn, { ...onlySuccesses, shareFailure })),
    );
    expect(all.map(({ result }) => result.status)).toEqual([404, 404, 404]);
    expect(fn).toHaveBeenCalledTimes(runs);
  });

  it.each([
    ["resolves", async () => false],
    ["rejects", () => Promise.reject(new Error("no body"))],
  ])("logs a promise that %s as a mistake, and does not repeat the work", async (_, remember) => {
    const log = vi.spyOn(console, "error").mockImplementation(() => {});
    onTestFinished(() => log.mockRestore());
    const key = f.name();
    const call = () => connect()(key, answer(500), { remember: remember as never });
    expect([(await call()).outcome, (await call()).outcome]).toEqual(["ran", "remembered"]);
    expect(log).toHaveBeenCalledExactlyOnceWith(expect.stringMatching(/remember returned a promise.*500/));
  });

  it("must be a function", async () => {
    const call = connect()(f.name(), vi.fn(), { remember: true as never });
    await expect(call).rejects.toThrow(/remember must be a function/);
  });
});
