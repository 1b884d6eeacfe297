import type { JWTPayload } from "jose";
import { lockName, prefix } from "../../protocol/index.ts";
import type { ValidatedIssuer } from "../options/jwt-issuers.ts";
import type { Principal } from "../options/options.ts";
import { Problem } from "../problem-response.ts";
import { canAccessPrefix, intersectPrefixes } from "./permissions.ts";

const MAX_PREFIXES = 20;
const MAX_NAMES = 100;

/**
 * Returns the token's prefixes and exact names, restricted to the issuer's prefixes. A token with neither claim gets
 * all the issuer's prefixes.
 *
 * @throws Problem `forbidden` if a claim is malformed.
 */
export function readAllowedNames(
  issuer: ValidatedIssuer,
  { holdfast_prefixes: prefixes, holdfast_names: names }: JWTPayload,
  subject: string,
): Pick<Principal, "prefixes" | "names"> {
  const issuerPrefixes = issuer.prefixes?.map((template) => expandTemplate(template, subject));
  if (names === undefined)
    return { prefixes: readPrefixes(prefixes === undefined ? issuerPrefixes : prefixes, issuerPrefixes) };
  const hasNoPrefixes = prefixes === undefined || (Array.isArray(prefixes) && prefixes.length === 0);
  return {
    prefixes: hasNoPrefixes ? [] : readPrefixes(prefixes, issuerPrefixes),
    names: readNames(names, issuerPrefixes),
  };
}

function readPrefixes(
  claimedPrefixes: unknown,
  issuerPrefixes: readonly string[] | undefined,
): readonly string[] {
  const prefixList = Array.isArray(claimedPrefixes) ? claimedPrefixes : [];
  if (
    prefixList.length === 0 ||
    prefixList.length > MAX_PREFIXES ||
    !prefixList.every((item) => prefix.safeParse(item).success)
  )
    throw new Problem("forbidden", "The token's holdfast_prefixes claim must be a list of 1 to 20 prefixes.");
  if (issuerPrefixes === undefined || claimedPrefixes === issuerPrefixes) return prefixList;
  const effectivePrefixes = new Set(
    prefixList.flatMap((claimedPrefix) =>
      issuerPrefixes.flatMap((issuerPrefix) => intersectPrefixes(claimedPrefix, issuerPrefix)),
    ),
  );
  if (effectivePrefixes.size === 0)
    throw new Problem(
      "forbidden",
      "The token's issuer is not allowed to grant any of the prefixes in the holdfast_prefixes claim.",
    );
  return [...effectivePrefixes];
}

/** The list can be empty, such as for a user with no documents yet. */
function readNames(claimedNames: unknown, issuerPrefixes: readonly string[] = [""]): readonly string[] {
  const isName = (item: unknown) => lockName.safeParse(item).success;
  if (!Array.isArray(claimedNames) || claimedNames.length > MAX_NAMES || !claimedNames.every(isName))
    throw new Problem(
      "forbidden",
      `The token's holdfast_names claim must be a list of at most ${MAX_NAMES} lock names.`,
    );
  return claimedNames.filter((name) => canAccessPrefix({ prefixes: issuerPrefixes }, name));
}

/**
 * Replaces `{sub}` with the percent-encoded subject. An encoded subject can't contain the delimiter that follows
 * `{sub}`, so two users' prefixes never overlap.
 */
function expandTemplate(template: string, subject: string): string {
  return template.replaceAll("{sub}", () => encodeURIComponent(subject));
}
