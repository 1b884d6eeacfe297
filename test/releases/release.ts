/** The last release. A rolling deployment can start from it, and its documented examples must keep working. */
export const RELEASE = "da4195c45";
