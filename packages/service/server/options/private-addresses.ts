import { parseUrl } from "@holdfast/sdk/internal";

/** Detects private network addresses, so a misconfiguration can't make the service send requests to them. */

/** Hostnames that only resolve on a private network. Names without a dot are also treated as private. */
const PRIVATE_HOSTNAME_PATTERN =
  /(?:^|\.)(?:localhost|local|localdomain|internal|intranet|private|corp|home|lan|home\.arpa|test|invalid|example|onion)$/;

/** All non-public ranges (RFC 6890 and its registry). */
const PRIVATE_IPV4_RANGES: readonly (readonly [from: string, bits: number])[] = [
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
 * Checks only the hostname or IP address, without a DNS lookup.
 *
 * @param host - Normalized as in `URL.hostname`: `[::1]`, or `127.0.0.1` for `2130706433`.
 */
export function isPrivateHost(host: string): boolean {
  const name = host.toLowerCase().replace(/\.$/, "");
  if (/^\[.*\]$/.test(name) || name.includes(":")) return isPrivateIpv6(name.replace(/^\[|\]$/g, ""));
  if (/^\d+\.\d+\.\d+\.\d+$/.test(name)) return isPrivateIpv4(toNumber(name));
  return !name.includes(".") || PRIVATE_HOSTNAME_PATTERN.test(name);
}

function toNumber(ipv4: string): number {
  return ipv4.split(".").reduce((sum, part) => sum * 256 + Number(part), 0);
}

function isPrivateIpv4(address: number): boolean {
  return PRIVATE_IPV4_RANGES.some(([from, bits]) => {
    const size = 2 ** (32 - bits);
    return Math.floor(address / size) === Math.floor(toNumber(from) / size);
  });
}

function isPrivateIpv6(address: string): boolean {
  const url = parseUrl(`http://[${address.replace(/%.*$/, "")}]`);
  if (url === undefined) return true;
  const parts = splitAddress(url.hostname.slice(1, -1));
  const [a = 0, b = 0, c = 0] = parts;
  const embedsPrivateIpv4 = (high = 0, low = 0) => isPrivateIpv4(high * 65_536 + low);
  // Embedded IPv4 addresses: mapped, translated, and 6to4.
  if (parts.slice(0, 5).every((part) => part === 0) && parts[5] === 0xffff)
    return embedsPrivateIpv4(parts[6], parts[7]);
  if (a === 0x64 && b === 0xff9b && parts.slice(2, 6).every((part) => part === 0))
    return embedsPrivateIpv4(parts[6], parts[7]);
  if (a === 0x2002) return embedsPrivateIpv4(b, c);
  // Otherwise, only global unicast is public, excluding the protocol assignment and documentation ranges.
  const isGlobal = (a & 0xe000) === 0x2000;
  return !isGlobal || (a === 0x2001 && (b < 0x200 || b === 0xdb8)) || (a === 0x3fff && b < 0x1000);
}

/** @param address - In URL form: hexadecimal, with no zone. */
function splitAddress(address: string): number[] {
  const [head = "", tail = ""] = address.split("::");
  const parseGroups = (part: string) =>
    part === "" ? [] : part.split(":").map((hex) => Number.parseInt(hex, 16));
  const [front, back] = [parseGroups(head), parseGroups(tail)];
  return [...front, ...Array<number>(8 - front.length - back.length).fill(0), ...back];
}
