import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { vi } from "vitest";
import { freePort } from "../../packages/dev/testing/node/free-port.ts";
import { webKitDriverPath, xvfbPath } from "../../scripts/system-packages.ts";
import type { TestBrowser, TestTab } from "./browser-launchers.ts";

// Drives WebKitGTK over classic WebDriver, which neither Puppeteer nor Playwright supports. Its MiniBrowser has no
// updater or telemetry, so all traffic comes from its pages.

type SendWebDriverCommand = <T>(method: "GET" | "POST" | "DELETE", path: string, body?: object) => Promise<T>;

/** Starts the installed WebKitGTK on a dedicated display. */
export async function startWebKit(): Promise<TestBrowser> {
  const [driverPath, xvfbExecutable] = [webKitDriverPath(), xvfbPath()];
  if (driverPath === null || xvfbExecutable === null)
    throw new Error("WebKitWebDriver or Xvfb is not installed");
  await using stack = new AsyncDisposableStack();
  const homeDir = await mkdtemp(join(tmpdir(), "holdfast-webkit-"));
  stack.defer(() => rm(homeDir, { recursive: true, force: true, maxRetries: 5 }));

  // Xvfb picks a free display and writes its number when ready.
  const xvfbProcess = spawn(xvfbExecutable, ["-displayfd", "3", "-nolisten", "tcp", "-noreset"], {
    detached: true,
    stdio: ["ignore", "ignore", "ignore", "pipe"],
  });
  stack.adopt(xvfbProcess, stopProcessGroup);
  const display = (await text(xvfbProcess.stdio[3] as Readable)).trim();
  if (display === "") throw new Error("Xvfb did not start");

  const port = await freePort();
  const env = {
    PATH: process.env.PATH,
    HOME: homeDir,
    DISPLAY: `:${display}`,
    // There's no GPU or desktop, so don't waste time probing for them.
    WEBKIT_DISABLE_COMPOSITING_MODE: "1",
    NO_AT_BRIDGE: "1",
    DBUS_SESSION_BUS_ADDRESS: "disabled:",
  };
  stack.adopt(
    spawn(driverPath, [`--port=${port}`], { env, detached: true, stdio: "ignore" }),
    stopProcessGroup,
  );
  const url = `http://127.0.0.1:${port}`;
  await vi.waitFor(() => webDriverClient(url)("GET", "/status"), { timeout: 60_000 });
  const capabilities = { alwaysMatch: { timeouts: { script: 60_000 } } };
  const { sessionId } = await webDriverClient(url)<{ sessionId: string }>("POST", "/session", {
    capabilities,
  });
  const sendCommand = webDriverClient(`${url}/session/${sessionId}`);
  // Keep the first window open, because closing the last window ends the session.
  const firstWindow = await sendCommand<string>("GET", "/window");

  const resources = stack.move();
  return {
    async open(url) {
      await sendCommand("POST", "/window", { handle: firstWindow });
      const { handle } = await sendCommand<{ handle: string }>("POST", "/window/new", { type: "tab" });
      const tab = tabOf(sendCommand, handle);
      await tab.goto(url);
      return tab;
    },
    close: () => resources.disposeAsync(),
  };
}

/** A session has one active tab, so tests must await each call before making the next. */
function tabOf(sendCommand: SendWebDriverCommand, handle: string): TestTab {
  const sendInTab: SendWebDriverCommand = async (method, path, body) => {
    await sendCommand("POST", "/window", { handle });
    return sendCommand(method, path, body);
  };
  return {
    evaluate: (fn, ...args) =>
      sendInTab("POST", "/execute/sync", { script: `return (${fn})(...arguments)`, args }),
    goto: (url) => sendInTab("POST", "/url", { url }),
    reload: () => sendInTab("POST", "/refresh", {}),
    close: () => sendInTab("DELETE", "/window"),
  };
}

function webDriverClient(url: string): SendWebDriverCommand {
  return async (method, path, body) => {
    const response = await fetch(url + path, { method, body: body ? JSON.stringify(body) : null });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`WebKit: ${method} ${path}: ${value.error}: ${value.message}`);
    return value;
  };
}

/** Terminates a detached process and its descendants. */
async function stopProcessGroup(child: ChildProcess): Promise<void> {
  if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
  const childExited = once(child, "exit");
  process.kill(-child.pid, "SIGTERM");
  await childExited;
}
