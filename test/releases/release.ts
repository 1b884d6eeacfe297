/** The last release. A rolling deployment can start from it, and its documented examples must keep working. */
export const RELEASE = "0b54be75";
