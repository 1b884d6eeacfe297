import { readFileSync } from "node:fs";
import { beforeAll, expect, it } from "vitest";
import { type PublicApi, readPublicApi } from "./public-api.ts";

// docs/reference/README.md against the exported names. A comment `<!-- of: Type … -->` says whose members follow.

/** Types that describe what others have defined: platforms, Redis clients, other locks, Node's `EventEmitter`. */
const FOREIGN = [
  "IoredisClient",
  "NodeRedisClient",
  "UpstashRedisClient",
  "CloudflareContext",
  "DebounceConfig",
  "ErrorEmitter",
];

const page = readFileSync(new URL("../../docs/reference/README.md", import.meta.url), "utf8");
const [shared = "", ...parts] = page.split("<!-- of: ");
const sections = parts.map((text) => ({ types: text.slice(0, text.indexOf(" -->")).split(" "), text }));

/** The names in code spans: `request` of `request(name, fn)`. */
const namesIn = (text: string) =>
  [...text.matchAll(/`([^`]+)`/g)].flatMap(([, code = ""]) => /^[A-Za-z_]\w*(?=\(|$)/.exec(code) ?? []);
/** The names that lines begin with, without their defaults. */
const headsIn = (text: string) =>
  [...text.matchAll(/^ *- (`.+?): /gm)].flatMap(([, head = ""]) =>
    namesIn(head.replaceAll(/ \([^)]*\)+/g, "")),
  );

let api: PublicApi;
beforeAll(() => {
  api = readPublicApi();
});

it("names every export that is not deprecated", () => {
  const listed = namesIn(page);
  const missing = [...api.values].flatMap(([entry, names]) =>
    names.filter((name) => !listed.includes(name)).map((name) => `${name} of ${entry}`),
  );
  expect(api.values.get(".")).toContain("createLocks");
  expect(missing).toEqual([]);
});

it("has every method and option in the section of its type", () => {
  const missing = [...api.members].flatMap(([type, members]) => {
    if (FOREIGN.includes(type)) return [];
    const texts = sections.filter(({ types }) => types.includes(type)).map(({ text }) => text);
    const listed = [...headsIn(shared), ...texts.flatMap(namesIn)];
    return [...members].filter((name) => !listed.includes(name)).map((name) => `${type}.${name}`);
  });
  expect(api.members.get("Election")).toContain("observe");
  expect(missing).toEqual([]);
});

it("has no line for what does not exist", () => {
  const exported = [...api.values.values()].flat();
  const invented = sections.flatMap(({ types, text }) => {
    const members = types.flatMap((type) => [...(api.members.get(type) ?? [])]);
    return headsIn(text).filter((name) => !exported.includes(name) && !members.includes(name));
  });
  expect(invented).toEqual([]);
});
