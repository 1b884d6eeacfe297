import { type Signal, signal } from "@preact/signals";

/** The current view, from the URL fragment. Fragments are never sent to servers, so they can contain names. */

export type Route =
  | { readonly view: "locks" | "once" | "jobs" | "overview" | "keys" | "audit" }
  | { readonly view: "lock" | "job"; readonly name: string };

export const route: Signal<Route> = signal(parse(location.hash));

/** List options, such as sort order. Stored after `?` in the fragment so links preserve them. */
export type Choices = Readonly<Record<string, string>>;

export const choices: Signal<Choices> = signal(choicesIn(location.hash));

addEventListener("hashchange", () => {
  const next = parse(location.hash);
  // Changing options must not reload the view.
  if (JSON.stringify(next) !== JSON.stringify(route.value)) route.value = next;
  choices.value = choicesIn(location.hash);
});

/** Updates options without adding a browser history entry. */
export function choose(changes: Choices): void {
  const [path = ""] = location.hash.split("?");
  const next = new URLSearchParams(
    Object.entries({ ...choices.value, ...changes }).filter(([, value]) => value !== ""),
  );
  const query = next.toString();
  history.replaceState(history.state, "", `${path || "#/"}${query === "" ? "" : `?${query}`}`);
  choices.value = Object.fromEntries(next);
}

/** Returns link props for a lock or job page. Empty if the name can't be URL-encoded. */
export function linkTo(kind: "locks" | "jobs", name: string): { href: string } | { href?: never } {
  return name.isWellFormed() ? { href: `#/${kind}/${encodeURIComponent(name)}` } : {};
}

function choicesIn(hash: string): Choices {
  return Object.fromEntries(new URLSearchParams(hash.split("?")[1] ?? ""));
}

function parse(hash: string): Route {
  const path = (hash.split("?")[0] ?? "").replace(/^#\/?/, "");
  if (path === "once" || path === "jobs" || path === "overview" || path === "keys" || path === "audit")
    return { view: path };
  const [, kind, encoded] = /^(locks|jobs)\/(.+)$/.exec(path) ?? [];
  if (encoded === undefined) return { view: "locks" };
  try {
    return { view: kind === "jobs" ? "job" : "lock", name: decodeURIComponent(encoded) };
  } catch {
    return { view: "locks" }; // the URL was truncated
  }
}
