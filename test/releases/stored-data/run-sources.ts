import { vi } from "vitest";
import type { Store } from "../../../packages/sdk/core/index.ts";
import type { Run } from "../../../packages/sdk/cron/index.ts";
import { atHour, LAMBDA_EVENTS, lambdaContext } from "./inputs.ts";
import type { Build } from "./recorder/import-commit.ts";

type Platforms = Pick<Build, "createCron" | "fromVercel" | "requireDone" | "withEventBridge">;
type Source = Readonly<Record<string, string>>;

export interface Platform {
  /** Each of these fields makes a delivery's source differ from the recorded one. */
  readonly otherSource: Source;
  /** Delivers one occurrence from the recorded source, except for `changes`. Rejects unless it's done. */
  deliver(build: Platforms, store: Store, job: (run: Run) => unknown, changes?: Source): Promise<unknown>;
}

export const PLATFORMS: Readonly<Record<string, Platform>> = {
  vercel: {
    otherSource: { project: "prj_2", environment: "staging" },
    async deliver(build, store, job, { project = "prj_1", environment = "production" } = {}) {
      vi.stubEnv("VERCEL_PROJECT_ID", project);
      vi.stubEnv("VERCEL_TARGET_ENV", environment);
      try {
        const run = build.fromVercel({ name: "vercel", executionId: "1", scheduledAt: new Date(atHour(0)) });
        return build.requireDone(await build.createCron({ store }).run(run, job));
      } finally {
        vi.unstubAllEnvs();
      }
    },
  },
  aws: {
    otherSource: { account: "210987654321", name: "staging", tenant: "globex" },
    deliver(build, store, job, { account = "123456789012", name = "report", tenant = "acme" } = {}) {
      const invokedFunctionArn = `arn:aws:lambda:us-east-1:${account}:function:${name}`;
      const handler = build.withEventBridge("aws", async (_: object, { run }) => job(run), { store });
      return handler({ ...LAMBDA_EVENTS.scheduled, tenant }, { ...lambdaContext(), invokedFunctionArn });
    },
  },
};
