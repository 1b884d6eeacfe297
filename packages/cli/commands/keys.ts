import { SCOPES } from "@holdfast/service/internal";
import type { KeyInfo } from "@holdfast/service/protocol";
import { type Command, InvalidArgumentError } from "commander";
import { usage } from "../failure.ts";
import { moment, print, printable, printMessage } from "../output/text.ts";
import { type ServiceOptions, serviceApi } from "../service-api.ts";
import { duration, time } from "./shared.ts";

interface KeysOptions extends ServiceOptions {
  readonly json?: boolean;
}

interface CreateOptions extends KeysOptions {
  readonly label: string;
  readonly scope: readonly string[];
  readonly prefix?: readonly string[];
  readonly maxTtlMs?: number;
  readonly rate?: KeyInfo["rateLimit"];
  readonly expiresInMs?: number;
}

const HELP = `
It calls the lock service at HOLDFAST_URL with HOLDFAST_API_KEY: the operator's key, or one with the scope locks:admin.

Examples:
  holdfast keys create --label web --scope locks:acquire --scope locks:read --prefix tab: --expires-in 90d
  holdfast keys list --connection .dev.vars
  holdfast keys revoke 4kTq8sYc1LzR
`;

/** `holdfast keys`: manages a lock service's API keys. */
export function keysCommand(parent: Command): void {
  const keys = parent
    .command("keys")
    .description("create, list and revoke the API keys of a lock service")
    .addHelpText("after", HELP);
  const subcommand = (name: string, description: string) =>
    keys
      .command(name)
      .description(description)
      .option("--tenant <name>", "the tenant of the keys (default: the caller's own)")
      .option("--url <url>", "the lock service (default: $HOLDFAST_URL)")
      .option("--connection <file>", "also read the connection from a file with NAME=value lines")
      .option("--json", "print JSON");

  subcommand("create", "create a key and print it; it cannot be shown again")
    .requiredOption("--label <text>", "what the key is for")
    .requiredOption("--scope <scope>", `repeatable: ${SCOPES.join(", ")}; none includes another`, addScope)
    .option("--prefix <text>", "repeatable: the names that it may use begin with one (default: all)", add)
    .addOption(time("--max-ttl <duration>", "maxTtlMs", "its longest lease"))
    .option("--rate <requests/duration>", "its rate limit, such as 600/1m", rate)
    .addOption(time("--expires-in <duration>", "expiresInMs", "when it stops working (default: never)"))
    .action(create);
  subcommand("list", "list the keys, without their secrets").action(list);
  subcommand("revoke", "revoke a key").argument("<id>", "its id, which list shows").action(revoke);
}

async function create(options: CreateOptions): Promise<void> {
  const { label, scope, prefix, maxTtlMs, rate, expiresInMs } = options;
  const created = await serviceApi(options)<KeyInfo & { key: string }>("POST", "v1/keys", {
    label,
    scopes: scope,
    prefixes: prefix,
    maxTtlMs,
    rateLimit: rate,
    expiresAt: expiresInMs === undefined ? undefined : Date.now() + expiresInMs,
  });
  if (options.json) return print(JSON.stringify(created, undefined, 2));
  printMessage(describe(created));
  // Only the key goes to stdout, so it can be piped into a secret store.
  print(created.key);
}

async function list(options: KeysOptions): Promise<void> {
  const call = serviceApi(options);
  const keys: KeyInfo[] = [];
  let cursor: string | undefined;
  do {
    const query = cursor === undefined ? "" : `?cursor=${encodeURIComponent(cursor)}`;
    const page = await call<{ keys: KeyInfo[]; cursor?: string }>("GET", `v1/keys${query}`);
    // Pages go from newest to oldest.
    keys.unshift(...page.keys);
    cursor = page.cursor;
  } while (cursor !== undefined);
  if (options.json) print(JSON.stringify({ keys }, undefined, 2));
  else print(keys.map(describe).join("\n") || "There are no keys.");
}

async function revoke(id: string, options: KeysOptions): Promise<void> {
  // Validate locally so that a full API key never ends up in a URL.
  if (!/^[0-9A-Za-z]{12}$/.test(id))
    throw usage(
      "An id has 12 letters and digits: the part of the key after hf_, which holdfast keys list shows.",
    );
  await serviceApi(options)("DELETE", `v1/keys/${id}`);
  if (options.json) print(JSON.stringify({ id, revoked: true }, undefined, 2));
  else printMessage(`${id} is revoked. Instances that have cached it accept it for up to 30 s (keyCacheMs).`);
}

function describe({ id, label, tenant, scopes, prefixes, maxTtlMs, expiresAt }: KeyInfo): string {
  const parts = [
    id,
    JSON.stringify(label),
    tenant !== undefined && `tenant ${tenant}`,
    scopes.join(" "),
    prefixes.includes("") ? "all names" : prefixes.map((prefix) => `${JSON.stringify(prefix)}…`).join(" "),
    maxTtlMs !== undefined && `leases to ${maxTtlMs} ms`,
    expiresAt !== undefined && `until ${moment(expiresAt)}`,
  ];
  return printable(parts.filter((part) => part !== false).join("  "));
}

function add(value: string, earlier: readonly string[] = []): readonly string[] {
  return earlier.includes(value) ? earlier : [...earlier, value];
}

function addScope(value: string, earlier?: readonly string[]): readonly string[] {
  if (!SCOPES.some((scope) => scope === value)) throw new InvalidArgumentError(`Use ${SCOPES.join(", ")}.`);
  return add(value, earlier);
}

/** Parses `600/1m`, or `600/m`. */
function rate(text: string): KeyInfo["rateLimit"] {
  const [, requests, window = ""] = /^(\d+)\/(.+)$/.exec(text) ?? [];
  if (requests === undefined) throw new InvalidArgumentError("A rate is written 600/1m.");
  return { requests: Number(requests), windowMs: duration(/^\d/.test(window) ? window : `1${window}`) };
}
