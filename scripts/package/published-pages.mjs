// Adapts the repository's docs for the published package.

const UNTIL_PUBLISHED = /<!-- until published -->[\s\S]*?<!-- end -->/g;
const CODE_OR_LINK = /^(`{3,})[\s\S]*?^\1|(!?)(\[[^\]]*\])\((?!\w+:|#)([^)\s]+)\)/gm;

/** @param {string} page */
export function withInstallFromNpm(page) {
  return page.replace(UNTIL_PUBLISHED, "```sh\nnpm install holdfast\n```");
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
  return readme.replace(CODE_OR_LINK, (whole, fence, image, label, path) =>
    fence ? whole : `${image}${label}(${repository}/${image ? "raw" : "blob"}/${tag}/${path})`,
  );
}
