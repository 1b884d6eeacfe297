import { parseUrl } from "@holdfast/sdk/internal";

/** Detects addresses inside a network, so that wrong settings cannot make the service send requests there. */

/** Names that only a network's own resolver knows. Names without a dot count, too. */
const INSIDE_NAMES =
  /(?:^|\.)(?:localhost|local|localdomain|internal|intranet|private|corp|home|lan|home\.arpa|test|invalid|example|onion)$/;

/** All ranges that are not on the public internet (RFC 6890 and its registry). */
const INSIDE_IPV4: readonly (readonly [from: string, bits: number])[] = [
  ["0.0.0.0", 8],
  ["10.0.0.0", 8],
  ["100.64.0.0", 10],
  ["127.0.0.0", 8],
  ["169.254.0.0", 16],
  ["172.16.0.0", 12],
  ["192.0.0.0", 24],
  ["192.0.2.0", 24],
  ["192.88.99.0", 24],
  ["192.168.0.0", 16],
  ["198.18.0.0", 15],
  ["198.51.100.0", 24],
  ["203.0.113.0", 24],
  ["224.0.0.0", 3],
];

/**
 * Judges the name or address alone, without a DNS lookup.
 *
 * @param host - As in `URL.hostname`, which normalizes addresses: `[::1]`, and `127.0.0.1` for `2130706433`.
 */
export function isInside(host: string): boolean {
  const name = host.toLowerCase().replace(/\.$/, "");
  if (/^\[.*\]$/.test(name) || name.includes(":")) return isInsideIpv6(name.replace(/^\[|\]$/g, ""));
  if (/^\d+\.\d+\.\d+\.\d+$/.test(name)) return isInsideIpv4(toNumber(name));
  return !name.includes(".") || INSIDE_NAMES.test(name);
}

function toNumber(ipv4: string): number {
  return ipv4.split(".").reduce((sum, part) => sum * 256 + Number(part), 0);
}

function isInsideIpv4(address: number): boolean {
  return INSIDE_IPV4.some(([from, bits]) => {
    const size = 2 ** (32 - bits);
    return Math.floor(address / size) === Math.floor(toNumber(from) / size);
  });
}

function isInsideIpv6(address: string): boolean {
  const url = parseUrl(`http://[${address.replace(/%.*$/, "")}]`);
  if (url === undefined) return true;
  const parts = splitAddress(url.hostname.slice(1, -1));
  const [a = 0, b = 0, c = 0] = parts;
  const ipv4 = (high = 0, low = 0) => isInsideIpv4(high * 65_536 + low);
  // Addresses that contain an IPv4 address: mapped, translated, and 6to4.
  if (parts.slice(0, 5).every((part) => part === 0) && parts[5] === 0xffff) return ipv4(parts[6], parts[7]);
  if (a === 0x64 && b === 0xff9b && parts.slice(2, 6).every((part) => part === 0))
    return ipv4(parts[6], parts[7]);
  if (a === 0x2002) return ipv4(b, c);
  // Among the others, only global unicast is public, except for protocol assignments and documentation.
  const isGlobal = (a & 0xe000) === 0x2000;
  return !isGlobal || (a === 0x2001 && (b < 0x200 || b === 0xdb8)) || (a === 0x3fff && b < 0x1000);
}

/** @param address - As URLs write it: in hex, and without a zone. */
function splitAddress(address: string): number[] {
  const [head = "", tail = ""] = address.split("::");
  const read = (part: string) => (part === "" ? [] : part.split(":").map((hex) => Number.parseInt(hex, 16)));
  const [front, back] = [read(head), read(tail)];
  return [...front, ...Array<number>(8 - front.length - back.length).fill(0), ...back];
}
