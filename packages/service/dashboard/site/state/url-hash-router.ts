import { type Signal, signal } from "@preact/signals";
import { restoreScroll } from "./restore-scroll.ts";

/** The current view, from the URL fragment. Fragments are never sent to servers, so they can contain names. */

export type Route =
  | { readonly view: "locks" | "once" | "jobs" | "overview" | "keys" | "audit" }
  | { readonly view: "lock" | "job"; readonly name: string };

export const route: Signal<Route> = signal(parseRoute(location.hash));

/** The tenant and list options, such as sort order. Stored after `?` in the fragment so links preserve them. */
export type ViewParams = Readonly<Record<string, string>>;

export const viewParams: Signal<ViewParams> = signal(parseViewParams(location.hash));

const LIST_PATHS = { locks: "#/", jobs: "#/jobs" } as const;

/** Where the user last left each of those lists. */
const listPlaces = new Map<string, { hash: string; cursors: readonly string[]; scrollTop: number }>();

addEventListener("hashchange", ({ oldURL }) => {
  const nextRoute = parseRoute(location.hash);
  const { view } = route.value;
  const nextPlace = listPlaces.get(nextRoute.view);
  if (view in LIST_PATHS && nextRoute.view !== view)
    listPlaces.set(view, { hash: new URL(oldURL).hash, cursors: pageCursors.value, scrollTop: scrollY });
  else if ("name" in route.value && location.hash === nextPlace?.hash && history.state !== null)
    restoreScroll(nextPlace.scrollTop);
  // Changing options must not reload the view.
  if (JSON.stringify(nextRoute) !== JSON.stringify(route.value)) route.value = nextRoute;
  viewParams.value = parseViewParams(location.hash);
  setPageCursors(history.state ?? []);
});

/**
 * The cursors that lead to a list's current page, because cursors only move forward. They're stored in the browser's
 * history entry, so Back returns to the same page.
 */
export const pageCursors: Signal<readonly string[]> = signal(history.state ?? []);

// Only a new history entry has no state, which is how Back is told from a link.
setPageCursors(pageCursors.value);

export function setPageCursors(cursors: readonly string[]): void {
  history.replaceState(cursors, "");
  pageCursors.value = cursors;
}

/** Updates options without adding a browser history entry, and returns to the list's first page. */
export function setViewParams(changes: ViewParams): void {
  const [path = ""] = location.hash.split("?");
  const nextParams = new URLSearchParams(
    Object.entries({ ...viewParams.value, ...changes }).filter(([, value]) => value !== ""),
  );
  const query = nextParams.toString();
  history.replaceState(history.state, "", `${path || "#/"}${query === "" ? "" : `?${query}`}`);
  viewParams.value = Object.fromEntries(nextParams);
  setPageCursors([]);
}

/** Links include the tenant, so they open the same page when they're copied or opened in a new tab. */
export function hrefFor(path: string, tenant: string = viewParams.value.tenant ?? ""): string {
  return tenant === "" ? path : `${path}?${new URLSearchParams({ tenant })}`;
}

/** Returns link props for a list, with the filter, page, and scroll position that the user left it with. */
export function linkToList(list: "locks" | "jobs"): { href: string; onClick?: (event: MouseEvent) => void } {
  const place = listPlaces.get(list);
  if (place === undefined || parseViewParams(place.hash).tenant !== viewParams.value.tenant)
    return { href: hrefFor(LIST_PATHS[list]) };
  return {
    href: place.hash || "#/",
    onClick(event) {
      if (event.ctrlKey || event.metaKey || event.shiftKey) return;
      event.preventDefault();
      const oldURL = location.href;
      history.pushState(place.cursors, "", place.hash || location.pathname + location.search);
      dispatchEvent(new HashChangeEvent("hashchange", { oldURL }));
    },
  };
}

/** Returns link props for a lock or job page. Empty if the name can't be URL-encoded. */
export function linkTo(resourceType: "locks" | "jobs", name: string): { href: string } | { href?: never } {
  return name.isWellFormed() ? { href: hrefFor(`#/${resourceType}/${encodeURIComponent(name)}`) } : {};
}

function parseViewParams(hash: string): ViewParams {
  return Object.fromEntries(new URLSearchParams(hash.split("?")[1] ?? ""));
}

function parseRoute(hash: string): Route {
  const path = (hash.split("?")[0] ?? "").replace(/^#\/?/, "");
  if (path === "once" || path === "jobs" || path === "overview" || path === "keys" || path === "audit")
    return { view: path };
  const [, resourceType, encodedName] = /^(locks|jobs)\/(.+)$/.exec(path) ?? [];
  if (encodedName === undefined) return { view: "locks" };
  try {
    return { view: resourceType === "jobs" ? "job" : "lock", name: decodeURIComponent(encodedName) };
  } catch {
    return { view: "locks" }; // the URL was truncated
  }
}
