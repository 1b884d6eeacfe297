// Switches the repository's install instructions to npm, for the first release. See RELEASING.md.
import { readFileSync, writeFileSync } from "node:fs";
import { INSTALL_PAGES, withInstallFromNpm } from "./package/adapt-docs-for-npm.mjs";

for (const page of INSTALL_PAGES) {
  const file = new URL(`../${page}`, import.meta.url);
  writeFileSync(file, withInstallFromNpm(readFileSync(file, "utf8")));
}
