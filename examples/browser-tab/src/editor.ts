import { createClient, keepInPage } from "holdfast/client";

const client = createClient({
  url: document.documentElement.dataset.locks,
  // The page's own server signs a token for the locks that the user may acquire.
  async getToken() {
    const answer = await fetch("lock-token", { method: "POST" });
    if (!answer.ok) throw new Error(`no token: ${answer.status}`);
    return answer.text();
  },
});
/** How long a crashed tab blocks the document. */
const TTL_MS = 15_000;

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

/** Shows the state of this tab. While it is "reading", somebody else may hold the lock. */
function show(what: "reading" | "waiting" | "yours" | "lost" | "failed", reason?: string): void {
  state.textContent = reason ? `${what}: ${reason}` : what;
  edit.disabled = what === "waiting" || what === "yours";
  done.disabled = !edit.disabled;
  text.disabled = what !== "yours";
}

edit.addEventListener("click", async () => {
  show("waiting");
  const enough = new AbortController();
  done.addEventListener("click", () => enough.abort(), { once: true });
  try {
    const lease = await client.acquire(name, {
      ttlMs: TTL_MS,
      waitMs: Number.POSITIVE_INFINITY,
      signal: enough.signal,
    });
    keepInPage(lease);
    show("yours");
    const { signal } = lease;
    // Lost: further edits would overwrite somebody else's text.
    signal.addEventListener("abort", () => show("lost"));
    const finish = () => {
      show("reading");
      lease.release().catch(() => {}); // Without a network, the lease expires instead.
    };
    done.addEventListener("click", finish, { once: true, signal });
  } catch (error) {
    if (enough.signal.aborted) show("reading");
    else show("failed", (error as Error).message);
  }
});
