import { expect, it, onTestFinished, vi } from "vitest";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { sourcesAt } from "./fault-injection/code-samples.ts";
import { writePageModules } from "./write-snippet-modules.ts";

const { write } = writePageModules([]);

onEveryEngine("the Web Locks sample", (f) => {
  it("runs immediately after the README's sample without a lock conflict", async () => {
    vi.stubEnv("UPSTASH_REDIS_REST_URL", f.gateway.url);
    vi.stubEnv("UPSTASH_REDIS_REST_TOKEN", TOKEN);
    vi.stubGlobal("navigator", {});
    const log = vi.spyOn(console, "log").mockImplementation(() => {});
    onTestFinished(() => {
      vi.unstubAllEnvs();
      vi.unstubAllGlobals();
      log.mockRestore();
    });
    for (const id of ["readme-locks-request", "web-locks"])
      await import(write(`${id}.ts`, sourcesAt(id)[0]?.code ?? ""));
    expect(log).toHaveBeenCalledTimes(2);
  });
});
