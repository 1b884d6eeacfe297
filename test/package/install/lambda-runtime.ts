import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import type { ServerResponse } from "node:http";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { serve } from "../../support/http-server.ts";
import type { Project } from "./consumer-projects.ts";

const RUNTIME_CLIENT_DIR = "node_modules/aws-lambda-ric";

/** Stands in for the client's native addon, which only makes these three HTTP requests. */
const MOCK_ADDON_SOURCE = `
const Module = require("node:module");
const api = "http://" + process.env.AWS_LAMBDA_RUNTIME_API + "/2018-06-01/runtime/invocation/";
const post = (kind) => (id, body) => void fetch(api + id + "/" + kind, { method: "POST", body });
const addon = {
  async next() {
    const response = await fetch(api + "next");
    return { headers: Object.fromEntries(response.headers), bodyJson: await response.text() };
  },
  done: post("response"),
  error: post("error"),
};
const load = Module.prototype.require;
Module.prototype.require = function (name) {
  return name === "./rapid-client.node" ? addon : load.call(this, name);
};
`;

export interface Runtime extends AsyncDisposable {
  /** Resolves to the handler's result as `response`, or to what it threw as `error`. Takes one event at a time. */
  invoke(event: object, timeoutMs?: number): Promise<{ response?: unknown; error?: unknown }>;
}

/** Starts AWS's runtime interface client on `handler` in the project's `index.mjs`, with a mock Runtime API. */
export async function startRuntime(project: Project): Promise<Runtime> {
  let nextPoll = Promise.withResolvers<ServerResponse>();
  let invocationResult = Promise.withResolvers<object>();
  const api = await serve(async (request, response) => {
    // The native addon crashes if a response has no content type.
    response.setHeader("content-type", "application/json");
    if (request.method === "GET") return nextPoll.resolve(response);
    invocationResult.resolve({ [request.url?.split("/").at(-1) ?? ""]: await json(request) });
    response.writeHead(202).end();
  });
  await project.write({ "addon.cjs": MOCK_ADDON_SOURCE });
  const isBuilt = existsSync(join(project.folder, RUNTIME_CLIENT_DIR, "rapid-client.node"));
  const child = spawn(
    process.execPath,
    [...(isBuilt ? [] : ["-r", "./addon.cjs"]), `${RUNTIME_CLIENT_DIR}/index.mjs`],
    {
      cwd: project.folder,
      env: {
        ...project.env,
        _HANDLER: "index.handler",
        LAMBDA_TASK_ROOT: project.folder,
        AWS_LAMBDA_RUNTIME_API: new URL(api.url).host,
        AWS_LAMBDA_FUNCTION_NAME: "report",
        AWS_LAMBDA_FUNCTION_VERSION: "1",
        AWS_LAMBDA_FUNCTION_MEMORY_SIZE: "128",
        AWS_LAMBDA_LOG_GROUP_NAME: "group",
        AWS_LAMBDA_LOG_STREAM_NAME: "stream",
      },
      stdio: ["ignore", "pipe", "pipe"],
    },
  );
  let log = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (data) => (log += data));
  const exited = once(child, "close");

  async function send(event: object, timeoutMs: number): Promise<object> {
    const poll = await nextPoll.promise;
    nextPoll = Promise.withResolvers();
    invocationResult = Promise.withResolvers();
    poll.writeHead(200, {
      "lambda-runtime-aws-request-id": crypto.randomUUID(),
      "lambda-runtime-deadline-ms": Date.now() + timeoutMs,
      "lambda-runtime-invoked-function-arn": "arn:aws:lambda:us-east-1:123456789012:function:report",
    });
    poll.end(JSON.stringify(event));
    return invocationResult.promise;
  }

  return {
    invoke: (event, timeoutMs = 60_000) =>
      Promise.race([
        send(event, timeoutMs),
        exited.then((exitStatus) => ({ error: `the client exited (${exitStatus}): ${log}` })),
      ]),
    async [Symbol.asyncDispose]() {
      child.kill("SIGKILL");
      await exited;
      await api.stop();
    },
  };
}
