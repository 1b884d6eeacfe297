import { createHmac } from "node:crypto";
import { describe, expect, test } from "vitest";
import { type AlertsOptions, checkAlertsOptions } from "../options/alerts.ts";
import { isPrivateHost } from "../options/private-addresses.ts";
import { createSignatureHeader } from "./webhook-signatures.ts";

/** No requests are sent to these hosts. */

const INSIDE = [
  [
    "localhost",
    "redis",
    "db.internal",
    "printer.local",
    "app.svc.cluster.local",
    "LOCALHOST.",
    "a.localhost",
    "nas.home.arpa",
  ],
  [
    "127.0.0.1",
    "10.1.2.3",
    "172.16.0.1",
    "172.31.255.255",
    "192.168.1.1",
    "169.254.1.1",
    "100.64.0.1",
    "0.0.0.0",
  ],
  ["192.0.2.1", "198.18.0.1", "224.0.0.1", "255.255.255.255", "2130706433", "0x7f.1", "0177.0.0.1", "127.1"],
  ["[::1]", "[::]", "[::ffff:10.0.0.1]", "[::ffff:7f00:1]", "[fe80::1]", "[fd12:3456::1]", "[ff02::1]"],
  ["[64:ff9b::10.0.0.1]", "[2002:a00:1::]", "[2001:db8::1]", "[::127.0.0.1]", "[fec0::1]", "[2001::1]"],
].flat();
const OUTSIDE = [
  "hooks.slack.com",
  "alerts.example.com",
  "8.8.8.8",
  "172.32.0.1",
  "100.128.0.1",
  "192.169.0.1",
  "[2606:4700:4700::1111]",
  "[::ffff:8.8.8.8]",
  "[2002:808:808::]",
];

const options = (url: string, more: Partial<AlertsOptions> = {}): AlertsOptions => ({
  webhooks: [{ url, kind: "slack" }],
  dashboardUrl: "https://locks.example.com",
  ...more,
});

describe("webhook URL validation", () => {
  test.each(INSIDE)("rejects the private host %s unless allowInside is set", (host) => {
    expect(isPrivateHost(new URL(`https://${host}/`).hostname)).toBe(true);
    expect(() => checkAlertsOptions(options(`https://${host}/`))).toThrow(
      /webhook 1 has a private network address/,
    );
    expect(() => checkAlertsOptions(options(`http://${host}/`, { allowInside: true }))).not.toThrow();
  });
  test.each(OUTSIDE)("accepts the public host %s over HTTPS only", (host) => {
    expect(isPrivateHost(new URL(`https://${host}/`).hostname)).toBe(false);
    expect(() => checkAlertsOptions(options(`https://${host}/`))).not.toThrow();
    expect(() => checkAlertsOptions(options(`http://${host}/`))).toThrow(/https/);
  });
});

test("invalid alert settings throw an error that does not reveal the webhook URL", () => {
  const secret = "https://hooks.slack.com/services/T0/B0/very-secret";
  const wrong: [Partial<AlertsOptions>, RegExp][] = [
    [{ webhooks: [] }, /webhooks must be a list/],
    [{ webhooks: [{ url: secret }] }, /needs a secret/],
    [
      { webhooks: [{ url: secret.replace("//", "//user:pass@"), kind: "slack" }] },
      /must not have a username or password/,
    ],
    [{ dashboardUrl: "locks" }, /dashboardUrl/],
    [{ heldMs: 5 }, /heldMs must be/],
    [{ held: 5 } as Partial<AlertsOptions>, /unknown setting: "held"/],
  ];
  for (const [more, message] of wrong) {
    const check = () => checkAlertsOptions(options(secret, more));
    expect(check).toThrow(message);
    expect(check).not.toThrow(/very-secret/);
  }
});

/** Mimics the Standard Webhooks library, which always decodes the secret and accepts any matching signature. */
function verifies(secret: string, text: string, header: string): boolean {
  const key = Buffer.from(secret.replace(/^whsec_/, ""), "base64");
  const expected = `v1,${createHmac("sha256", key).update(text).digest("base64")}`;
  return header.split(" ").includes(expected);
}

const BYTES = "thirty-two bytes as random bytes";
const encoded = btoa(BYTES);

test.each([
  ["base64 with a whsec_ prefix", `whsec_${encoded}`, `whsec_${encoded}`],
  ["base64 without a prefix", encoded, encoded],
  ["a hex string", "0123456789abcdef0123456789abcdef", "0123456789abcdef0123456789abcdef"],
  [
    "plain text that the receiver has base64-encoded",
    "a secret, as it was before!",
    btoa("a secret, as it was before!"),
  ],
])("a Standard Webhooks receiver can verify the signature if the secret is %s", async (_, secret, theirs) => {
  expect(verifies(theirs, "id.1.{}", await createSignatureHeader(secret, "id.1.{}"))).toBe(true);
});

test("a receiver that uses the raw secret as the HMAC key can verify the signature", async () => {
  const secret = "0123456789abcdef0123456789abcdef";
  const raw = `v1,${createHmac("sha256", secret).update("x").digest("base64")}`;
  expect((await createSignatureHeader(secret, "x")).split(" ")[0]).toBe(raw);
});

test("no signature is produced if a whsec_ secret is not valid base64", async () => {
  expect(await createSignatureHeader("whsec_this is no base64 at all!", "x")).toBe("");
});
