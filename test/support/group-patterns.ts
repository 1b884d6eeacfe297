import { GROUPS } from "./groups.mjs";

const ALL_FOLDERS_GLOB = "{packages,test,tools}/**";
/** Virtual time wouldn't wait for a child process, so only `timed` runs these files. */
const PROCESS_TESTS_GLOB = `${ALL_FOLDERS_GLOB}/*-process.test.ts`;
/** A test file without a group in its name. */
const UNGROUPED_TEST_GLOB = "+([^./]).test.ts";

/** Returns the globs that select a group's test files. */
export function filePatterns(groupName: string): { include: string[]; exclude: string[] } {
  const hasQuickTests = groupName === "quick" || (groupName === "timed" && process.env.HOLDFAST_REAL_TIME);
  const groupNames = hasQuickTests ? ["quick", "timed"] : [groupName];
  const folders = groupNames.flatMap((memberGroup) => GROUPS[memberGroup]?.folders ?? []);
  const include = [
    ...folders.map((folder) => `${folder}/**/${UNGROUPED_TEST_GLOB}`),
    ...groupNames.map((memberGroup) => `${ALL_FOLDERS_GLOB}/*.${memberGroup}.test.ts`),
  ];
  const exclude = [
    "**/node_modules/**",
    ...nestedFolders(folders).map((folder) => `${folder}/**/${UNGROUPED_TEST_GLOB}`),
  ];

  if (groupName !== "timed") return { include, exclude: [...exclude, PROCESS_TESTS_GLOB] };
  return { include: [...include, PROCESS_TESTS_GLOB], exclude };
}

/** Finds other groups' folders inside the given ones. */
function nestedFolders(folders: readonly string[]): string[] {
  return Object.values(GROUPS)
    .flatMap((group) => group.folders)
    .filter(
      (otherFolder) =>
        !folders.includes(otherFolder) && folders.some((folder) => otherFolder.startsWith(`${folder}/`)),
    );
}
