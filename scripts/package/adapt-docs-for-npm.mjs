// Adapts the repository's docs for the published package.

/** The pages that have `until published` blocks. */
export const INSTALL_PAGES = ["README.md", "docs/start/install.md", "site/front-page.md"];
/** The marker can name the command that replaces the block, as in `<!-- until published, then: npm pack holdfast -->`. */
const PRE_PUBLISH_BLOCK = /<!-- until published(?:, then: (.+?))? -->[\s\S]*?<!-- end -->/g;
const CODE_OR_LINK = /^(`{3,})[\s\S]*?^\1|(!?)(\[[^\]]*\])\((?!\w+:|#)([^)\s]+)\)/gm;

/** @param {string} page */
export function withInstallFromNpm(page) {
  return page.replace(PRE_PUBLISH_BLOCK, (_, command = "npm install holdfast") =>
    ["```sh", command, "```"].join("\n"),
  );
}

/**
 * Makes the README's links absolute, because registries show it without the files it links to. Links point to the Git
 * tag, so they match the version and keep working when pages move.
 *
 * @param {string} readme
 * @param {string} repository
 * @param {string} tag
 */
export function withAbsoluteLinks(readme, repository, tag) {
  return readme.replace(CODE_OR_LINK, (match, codeFence, image, label, path) =>
    codeFence ? match : `${image}${label}(${repository}/${image ? "raw" : "blob"}/${tag}/${path})`,
  );
}
