import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, vi } from "vitest";
import { startReaper } from "../../../packages/dev/testing/node/redis-process.ts";
import { type RemoteProcess, startRemoteProcess } from "../../support/child-process-rpc.ts";
import { TOKEN } from "../../support/fixture.ts";
import { tempFolder } from "../../support/temp-folder.ts";
import type { ClientCalls } from "./client-process-main.ts";

const PROGRAM = new URL("client-process-main.ts", import.meta.url);
const run = promisify(execFile);

/** A client in its own process. Requests received while frozen run when it resumes. */
export interface ClientProcess extends AsyncDisposable {
  readonly call: RemoteProcess<ClientCalls>["call"];
  /** Kills the process immediately and waits for it to exit. */
  kill(): Promise<void>;
  /** Freezes the process immediately and waits until it's stopped. */
  freeze(): Promise<void>;
  thaw(): void;
}

/** @param url - The gateway's URL. */
export async function startClientProcess(url: string): Promise<ClientProcess> {
  const { path: folder, remove } = tempFolder("client");
  const remote = await startRemoteProcess<ClientCalls>(PROGRAM, "the client", {
    args: [url, TOKEN],
    cwd: folder,
  });
  const { pid } = remote;
  // The process must not outlive the tests, even when frozen.
  const reaper = startReaper(folder);
  reaper.watch(pid);

  const kill = async () => {
    remote.kill("SIGKILL");
    await remote.failure.catch(() => {});
  };
  const untilStopped = async () => {
    await vi.waitFor(
      async () => {
        const { stdout } = await run("ps", ["-o", "stat=", "-p", String(pid)]);
        expect(stdout.trim()).toMatch(/^T/);
      },
      { timeout: 10_000, interval: 10 },
    );
  };
  return {
    call(name, ...args) {
      const result = remote.call(name, ...args);
      // Nothing awaits requests to a killed process.
      result.catch(() => {});
      return result;
    },
    kill,
    async freeze() {
      remote.kill("SIGSTOP");
      await untilStopped();
    },
    thaw: () => remote.kill("SIGCONT"),
    async [Symbol.asyncDispose]() {
      await kill();
      reaper.dismiss();
      remove();
    },
  };
}
