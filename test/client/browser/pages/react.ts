import { createElement, StrictMode, useState } from "react";
import { createRoot } from "react-dom/client";
import { createClient } from "../../../../packages/sdk/client/index.ts";
import { LocksProvider, useLock } from "../../../../packages/sdk/client/react/index.ts";

// A test-controlled component that calls `useLock` in StrictMode.

const {
  service = "",
  key = "",
  name = "",
  ttl = "60000",
} = Object.fromEntries(new URLSearchParams(location.search));
const client = createClient({ url: service, token: key, timeoutMs: 10_000, retry: { retries: 2 } });

function Lock({ name }: { name: string }) {
  const lock = useLock(name, ttl === "" ? {} : { ttlMs: Number(ttl) });
  const [releaseFirst] = useState(() => lock.release);
  let detail: string | number = "";
  if (lock.status === "waiting") detail = lock.position ?? "?";
  if (lock.status === "held") detail = lock.lease.fence;
  if (lock.status === "lost") detail = lock.reason;
  if (lock.status === "failed") detail = lock.error.code;
  return createElement(
    "section",
    null,
    createElement("output", { id: "lock" }, `${name} ${lock.status} ${detail}`.trim()),
    createElement("button", { type: "button", id: "retry", onClick: lock.retry }, "Retry"),
    createElement("button", { type: "button", id: "release", onClick: () => lock.release() }, "Release"),
    createElement("button", { type: "button", id: "first", onClick: releaseFirst }, "Release the first name"),
  );
}

function App() {
  const [lockName, setLockName] = useState<string | undefined>(name);
  return createElement(
    "main",
    null,
    lockName !== undefined && createElement(Lock, { name: lockName }),
    createElement(
      "button",
      { type: "button", id: "other", onClick: () => setLockName(`${name}-other`) },
      "Other",
    ),
    createElement(
      "button",
      { type: "button", id: "unmount", onClick: () => setLockName(undefined) },
      "Unmount",
    ),
  );
}

const root = document.getElementById("root");
if (root)
  createRoot(root).render(
    createElement(StrictMode, null, createElement(LocksProvider, { client }, createElement(App))),
  );
