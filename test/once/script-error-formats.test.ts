import { describe, expect, it, vi } from "vitest";
import { restStore } from "../../packages/sdk/core/index.ts";
import { createCron } from "../../packages/sdk/cron/index.ts";
import { createOnce } from "../../packages/sdk/once/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import {
  LUA_ERROR_EXPRESSIONS,
  withPcallErrorsAs,
  withRewrittenScripts,
} from "../support/lua-script-rewriter.ts";

onEveryEngine("once() and cron jobs on a server with a nonstandard redis.pcall error format", (f) => {
  describe.each(LUA_ERROR_EXPRESSIONS)("with errors returned as %s", (form) => {
    /** @param failing - A command that `pcall` always fails to run. */
    function newStore(failing: string) {
      const call = new RegExp(`(?<=pcall\\(['"])${failing}\\b`, "g");
      const change = (source: string) => withPcallErrorsAs(form)(source.replace(call, "UNKNOWN"));
      return withRewrittenScripts(restStore({ url: f.gateway.url, token: TOKEN }), change);
    }

    it.each(["nothing", "RESTORE", "HMGET"])(
      "run their function only once (failing command: %s)",
      async (failing) => {
        const [store, name] = [newStore(failing), f.name()];
        const [pay, report] = [vi.fn(() => "paid"), vi.fn()];
        for (let delivery = 0; delivery < 3; delivery++) {
          expect(await createOnce({ store })(name, pay)).toMatchObject({ result: "paid" });
          await createCron({ store }).run({ job: name, occurrence: "first" }, report);
        }
        expect(pay).toHaveBeenCalledOnce();
        expect(report).toHaveBeenCalledOnce();
      },
    );
  });
});
