import { findProgram, redisServerPath } from "../packages/dev/testing/node/redis-process.ts";
import { isCi } from "../packages/dev/testing/node/redis-test-engines.ts";
import { installOnDebian } from "./installers/redis-from-debian.ts";
import { installRedisServer } from "./installers/redis-server.ts";

// `node scripts/system-packages.ts redis-server chromium` checks for test dependencies that npm can't install. Redis is
// installed in `node_modules`, never system-wide. The others are only installed when running as root on Debian, as in a
// container. Prints which tests will be skipped. In CI, a missing dependency is a failure.

interface SystemPackage {
  /** The installed executable's path, or `null`. */
  path(): string | null;
  autoInstall(): void;
  /** What's skipped without this package. */
  readonly skippedMessage: string;
  /** Install commands for Debian and, where the tests support them, Fedora and macOS. */
  readonly installCommands: readonly string[];
}

/** Keyed by Debian package name. */
const SYSTEM_PACKAGES: Readonly<Record<string, SystemPackage>> = {
  "redis-server": {
    path: redisServerPath,
    autoInstall: installRedisServer,
    skippedMessage: "tests on a real redis-server do not run.\nThe same tests run on Valkey as WebAssembly.",
    installCommands: ["sudo apt-get install redis-server", "sudo dnf install redis", "brew install redis"],
  },
  "lua-check": {
    path: () => findProgram("luacheck"),
    autoInstall: () => installOnDebian("lua-check"),
    skippedMessage: "the Lua scripts cannot be linted.",
    installCommands: [
      "sudo apt-get install lua-check",
      "sudo luarocks install luacheck",
      "brew install luacheck",
    ],
  },
  chromium: {
    path: chromiumPath,
    autoInstall: () => installOnDebian("chromium"),
    skippedMessage: "browser tests do not run.\nThe same scenarios run in every other runtime.",
    installCommands: [
      "sudo apt-get install chromium",
      "sudo dnf install chromium",
      "brew install --cask chromium",
    ],
  },
  "firefox-esr": {
    path: firefoxPath,
    autoInstall: () => installOnDebian("firefox-esr"),
    skippedMessage: "Firefox tests do not run.",
    installCommands: [
      "sudo apt-get install firefox-esr",
      "sudo dnf install firefox",
      "brew install --cask firefox",
    ],
  },
  "webkit2gtk-driver": {
    path: webKitDriverPath,
    autoInstall: () => installOnDebian("webkit2gtk-driver"),
    skippedMessage: "WebKit tests do not run.",
    installCommands: ["sudo apt-get install webkit2gtk-driver"],
  },
  xvfb: {
    path: xvfbPath,
    autoInstall: () => installOnDebian("xvfb"),
    skippedMessage: "WebKit tests, which need a display, do not run.",
    installCommands: ["sudo apt-get install xvfb"],
  },
};

const CHROMIUM_EXECUTABLES = [
  ...["chromium", "chromium-browser", "google-chrome", "google-chrome-stable"],
  "/Applications/Chromium.app/Contents/MacOS/Chromium",
  "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
];

export function chromiumPath(): string | null {
  return CHROMIUM_EXECUTABLES.map(findProgram).find((path) => path !== null) ?? null;
}

const FIREFOX_EXECUTABLES = ["firefox-esr", "firefox", "/Applications/Firefox.app/Contents/MacOS/firefox"];

export function firefoxPath(): string | null {
  return FIREFOX_EXECUTABLES.map(findProgram).find((path) => path !== null) ?? null;
}

/** The absolute path of WebKitGTK's WebDriver server, which includes a browser, or `null`. */
export function webKitDriverPath(): string | null {
  return findProgram("WebKitWebDriver");
}

/** The absolute path of the headless X server, or `null`. */
export function xvfbPath(): string | null {
  return findProgram("Xvfb");
}

function reportMissing(name: string, problem: string): void {
  const { skippedMessage = "", installCommands = [] } = SYSTEM_PACKAGES[name] ?? {};
  console.error(`
${isCi() ? "FAILED" : "NOT RUN"}: ${name} is not installed, so ${skippedMessage}
Reason: ${problem}
To run everything, install it with your package manager and try again:

  ${installCommands.join("\n  ")}
`);
  if (isCi()) process.exitCode = 1;
}

if (import.meta.main)
  for (const name of process.argv.slice(2)) {
    const systemPackage = SYSTEM_PACKAGES[name];
    if (!systemPackage) throw new Error(`${name} is not one of ${Object.keys(SYSTEM_PACKAGES).join(", ")}`);
    if (systemPackage.path() !== null) continue;
    try {
      systemPackage.autoInstall();
    } catch (error) {
      reportMissing(name, (error as Error).message);
    }
  }
