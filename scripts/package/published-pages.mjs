// How the pages of the published package differ from those of the repository.

const UNTIL_PUBLISHED = /<!-- until published -->[\s\S]*?<!-- end -->/g;
const CODE_OR_LINK = /^(`{3,})[\s\S]*?^\1|(!?)(\[[^\]]*\])\((?!\w+:|#)([^)\s]+)\)/gm;

/**
 * Replaces what a page says about installing from a clone.
 *
 * @param {string} page
 */
export function withInstallFromNpm(page) {
  return page.replace(UNTIL_PUBLISHED, "```sh\nnpm install holdfast\n```");
}

/**
 * A registry shows the README without the files beside it. Its links then lead to the tag, so that they fit the version
 * and survive when pages move.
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
