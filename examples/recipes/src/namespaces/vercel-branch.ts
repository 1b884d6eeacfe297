import { createHash } from "node:crypto";

/**
 * Returns a namespace for each branch's Vercel previews, for when each branch has its own data.
 *
 * Pass it as `namespace` to every Holdfast client and wrapper, including `createOnce` and `idempotent`. Any that you
 * miss still use `HOLDFAST_NAMESPACE`, so keep that variable set. Put this namespace in the keys for `update`,
 * `transaction`, and guards too.
 */
export function branchNamespace(): string | undefined {
  const { VERCEL_ENV, VERCEL_GIT_COMMIT_REF: branch = "" } = process.env;
  if (VERCEL_ENV !== "preview") return undefined;
  // A namespace has a length limit and can't contain slashes, so a hash distinguishes similar names.
  const label = branch.replace(/[^\w.-]/g, "-").slice(0, 40);
  const hash = createHash("sha256").update(branch).digest("hex").slice(0, 12);
  return `preview:${label}:${hash}`;
}
