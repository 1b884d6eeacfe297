/** Each release's commit, oldest first. Add each new release, and never remove one that may still be in use. */
export const RELEASE_COMMITS = {
  "prerelease 1": "b1fa972",
  "prerelease 2": "7429ad0",
  "prerelease 3": "9f9c896a",
  "prerelease 4": "8a7264d5",
  "prerelease 5": "a89e7559",
  "prerelease 6": "4bda6a2b",
  "prerelease 7": "3c334bc0",
  "prerelease 8": "319a71ff",
  "prerelease 9": "59667d3f",
  "prerelease 10": "021ab0ac",
  "prerelease 11": "95722bda",
  "prerelease 12": "7f051188",
  "prerelease 13": "7dd7519a",
  "prerelease 14": "b2fad3d3",
  "prerelease 15": "0ee20c0a",
  "prerelease 16": "09f9eefe",
  "prerelease 17": "7b41acec",
  "prerelease 18": "559524b8",
  "prerelease 19": "4481da2b",
} as const;

export type ReleaseName = keyof typeof RELEASE_COMMITS;

/**
 * The releases that introduced a stored format. Every merge tests these and the last release. The `nightly` and
 * `release` workflows also test the others.
 */
export const RELEASES_WITH_NEW_FORMATS: readonly ReleaseName[] = [
  "prerelease 1",
  "prerelease 2",
  "prerelease 3",
  "prerelease 4",
  "prerelease 5",
  "prerelease 6",
  "prerelease 7",
  "prerelease 9",
  "prerelease 16",
];

/**
 * The commit whose tests the last-release check runs: the last release, or the end of a later series that only reworded
 * messages or test titles, or renamed internals. See docs/maintainers/testing.md before you move it.
 */
export const BASELINE = "4481da2b";
