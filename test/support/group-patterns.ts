import { GROUPS } from "./groups.mjs";

const ALL_FOLDERS_GLOB = "{packages,test,tools}/**";
/** Virtual time wouldn't wait for a child process, so only `timed` runs these files. */
const PROCESS_TESTS = `${ALL_FOLDERS_GLOB}/*-process.test.ts`;
/** A test file without a group in its name. */
const UNGROUPED_TEST_GLOB = "+([^./]).test.ts";

/** Returns the globs that select a group's test files. */
export function filePatterns(name: string): { include: string[]; exclude: string[] } {
  const members = name === "quick" ? ["quick", "timed"] : [name];
  const folders = members.flatMap((member) => GROUPS[member]?.folders ?? []);
  const include = [
    ...folders.map((folder) => `${folder}/**/${UNGROUPED_TEST_GLOB}`),
    ...members.map((member) => `${ALL_FOLDERS_GLOB}/*.${member}.test.ts`),
  ];
  const exclude = [
    "**/node_modules/**",
    ...nestedFolders(folders).map((folder) => `${folder}/**/${UNGROUPED_TEST_GLOB}`),
  ];

  if (name !== "timed") return { include, exclude: [...exclude, PROCESS_TESTS] };
  if (process.env.HOLDFAST_REAL_TIME) return { include: ["test/**/*.test.ts"], exclude };
  return { include: [...include, PROCESS_TESTS], exclude };
}

/** Finds other groups' folders inside the given ones. */
function nestedFolders(folders: readonly string[]): string[] {
  return Object.values(GROUPS)
    .flatMap((group) => group.folders)
    .filter((other) => !folders.includes(other) && folders.some((folder) => other.startsWith(`${folder}/`)));
}
