import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, it, onTestFinished } from "vitest";
import { startGateway } from "../../packages/dev/gateway/index.ts";
import { denoFile } from "./executables.ts";

const PACKAGE_URL = new URL("../../dist/index.js", import.meta.url).href;
const DATABASE_VARIABLES = "UPSTASH_REDIS_REST_URL,UPSTASH_REDIS_REST_TOKEN";

it.each([
  ["fails if its list omits HOLDFAST_NAMESPACE", DATABASE_VARIABLES, {}, /can't read HOLDFAST_NAMESPACE/],
  ["reports the database if it can't read that either", "HOME", {}, /UPSTASH_REDIS_REST_URL/],
  ["works if that variable is listed but unset", `${DATABASE_VARIABLES},HOLDFAST_NAMESPACE`, {}, /^ran/],
  ["works with the namespace option", DATABASE_VARIABLES, { namespace: "shop" }, /^ran/],
])("under Deno's --allow-env, a client %s", async (_, allowed, options, output) => {
  const gateway = await startGateway({ port: 0, tokens: "token" });
  onTestFinished(() => gateway.close());
  const program = `import { createLocks } from "${PACKAGE_URL}";
    const call = async () => createLocks(${JSON.stringify(options)}).request("report", () => "ran");
    console.log(await call().catch(String));`;
  const flags = [
    "--no-config",
    "--no-prompt",
    "--allow-read",
    "--allow-net=127.0.0.1",
    `--allow-env=${allowed}`,
  ];
  const env = {
    UPSTASH_REDIS_REST_URL: gateway.url,
    UPSTASH_REDIS_REST_TOKEN: "token",
    DENO_NO_UPDATE_CHECK: "1",
  };
  const running = promisify(execFile)(denoFile, ["run", ...flags, "-"], { env });
  running.child.stdin?.end(program);
  expect((await running).stdout).toMatch(output);
});
