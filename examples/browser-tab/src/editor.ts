import { createClient, keepInPage } from "holdfast/client";

const client = createClient({
  url: document.documentElement.dataset.locks,
  // Your server signs a token for the locks this user can acquire.
  async getToken() {
    const response = await fetch("/lock-token", { method: "POST" });
    if (!response.ok) throw new Error(`token request failed: ${response.status}`);
    return response.text();
  },
});
/** How long a crashed tab blocks the document. */
const TTL_MS = 30_000;

const find = <E extends HTMLElement>(id: string): E => {
  const element = document.getElementById(id);
  if (!element) throw new Error(`the page has no #${id}`);
  return element as E;
};
const state = find("state");
const edit = find<HTMLButtonElement>("edit");
const done = find<HTMLButtonElement>("done");
const text = find<HTMLTextAreaElement>("text");
const name = `document:${new URLSearchParams(location.search).get("document") ?? "terms"}`;

/** Shows this tab's state. While it is "reading", someone else may hold the lock. */
function show(what: "reading" | "waiting" | "yours" | "lost" | "failed", reason?: string): void {
  state.textContent = reason ? `${what}: ${reason}` : what;
  edit.disabled = what === "waiting" || what === "yours";
  done.disabled = !edit.disabled;
  text.disabled = what !== "yours";
}

edit.addEventListener("click", async () => {
  show("waiting");
  const cancel = new AbortController();
  done.addEventListener("click", () => cancel.abort(), { once: true });
  try {
    const lease = await client.acquire(name, {
      ttlMs: TTL_MS,
      waitMs: Number.POSITIVE_INFINITY,
      signal: cancel.signal,
    });
    keepInPage(lease);
    show("yours");
    const { signal } = lease;
    // Once the lock is lost, edits could overwrite someone else's text.
    signal.addEventListener("abort", () => show("lost"));
    const finish = () => {
      show("reading");
      lease.release().catch(() => {}); // If offline, the lease expires instead.
    };
    done.addEventListener("click", finish, { once: true, signal });
  } catch (error) {
    if (cancel.signal.aborted) show("reading");
    else show("failed", (error as Error).message);
  }
});
