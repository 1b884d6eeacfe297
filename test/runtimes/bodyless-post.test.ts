import { spawn } from "node:child_process";
import { once } from "node:events";
import { Agent, request } from "node:http";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { expect, it, onTestFinished } from "vitest";
import { bunFile } from "./executables.ts";

// On Bun, a `ServerResponse` that's constructed from a real request takes over its connection.

const SERVER_SCRIPT = join(import.meta.dirname, "../http/adapters/bodyless-post-server.ts");

it.each(["Express", "Fastify"])(
  "idempotent() in %s on Bun responds through middleware and keeps the connection usable if a POST has no body",
  async (framework) => {
    const server = spawn(bunFile, ["run", SERVER_SCRIPT, framework], {
      stdio: ["ignore", "pipe", "inherit"],
    });
    const agent = new Agent({ keepAlive: true, maxSockets: 1 });
    onTestFinished(() => {
      agent.destroy();
      server.kill("SIGKILL");
    });
    const [url] = await once(createInterface({ input: server.stdout }), "line");

    async function capture(key: string): Promise<object> {
      const sent = request(`${url}/capture`, { method: "POST", agent, headers: { "idempotency-key": key } });
      const [response] = await once(sent.end(), "response");
      return { status: response.statusCode, body: await text(response), reusedSocket: sent.reusedSocket };
    }

    const masked = { status: 201, body: '{"card":"****"}' };
    expect(await capture("first")).toEqual({ ...masked, reusedSocket: false });
    expect(await capture("second")).toEqual({ ...masked, reusedSocket: true });
    expect(await capture("first")).toEqual({ ...masked, reusedSocket: true });
  },
);
