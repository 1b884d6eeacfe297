import { globSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { beforeAll, expect, it } from "vitest";
import { type PublicName, readPublicApi } from "./read-public-api.ts";

// The reference is generated from JSDoc, so a name without a comment is missing from the manual.

const ROOT = join(import.meta.dirname, "../..");
const INDEX = join("docs", "reference", "README.md");

const read = (file: string) => readFileSync(join(ROOT, file), "utf8");

let api: PublicName[];
beforeAll(() => {
  api = readPublicApi();
});

it("every public name, method and option has JSDoc", () => {
  const checked = api.filter(({ needsComment }) => needsComment);
  const missing = checked.filter(({ hasComment }) => !hasComment);
  expect(checked.map(({ name }) => name)).toEqual(
    expect.arrayContaining(["createLocks", "Election.observe", "RequestOptions.ttlMs"]),
  );
  // Report a member only once, even if multiple types inherit it.
  expect([
    ...new Map(missing.map(({ location: place, name }) => [place, `${place} ${name}`])).values(),
  ]).toEqual([]);
});

it("the API reference includes every public name, method, and option", () => {
  const pages = globSync("docs/reference/api/*.md", { cwd: ROOT }).map(read).join("\n");
  const described = new Set([...pages.matchAll(/^(?:### |- )`+ ?(?:\w+\.)?(\w+)/gm)].map(([, name]) => name));
  // Union and intersection members appear in the type's code block.
  for (const [, name] of pages.matchAll(/^ +(\w+)[?(:]/gm)) described.add(name);
  const missing = api.filter(
    ({ name, needsComment }) => needsComment && !described.has(name.split(".").at(-1)),
  );
  expect(missing.map(({ name }) => name)).toEqual([]);
});

it("the API reference has no empty sections and no types defined by `typeof` an internal constant", () => {
  const pages = globSync("docs/reference/api/*.md", { cwd: ROOT }).map(read).join("\n");
  expect(pages.match(/^### .*(?=\n\n(?:#|Types: ))/gm)).toBeNull();
  expect(pages.match(/.*(?:keyof typeof [A-Z_]+|\(typeof [A-Z_]+\)\[number\]).*/g)).toBeNull();
});

it("each link to an API name points to the heading for that name or its parent type", () => {
  const links = globSync(["README.md", "docs/**/*.md"], { cwd: ROOT }).flatMap((page) =>
    [...read(page).matchAll(/\[`([\w.]+)(?:\(\))?`\]\(([^)#]+)#?([^)]*)\)/g)]
      .map(([, name = "", path = "", anchor = ""]) => ({
        page,
        name,
        file: join(dirname(page), path),
        anchor,
      }))
      .filter(({ file }) => file === INDEX || dirname(file) === join(dirname(INDEX), "api")),
  );
  expect(links).toContainEqual(expect.objectContaining({ page: INDEX, name: "createLocks" }));
  const astray = links.filter(({ name, anchor }) => {
    const parts = name.toLowerCase().split(".");
    return ![parts.join(""), parts[0]].includes(anchor.split("-")[0]);
  });
  expect(astray).toEqual([]);
});
