import { parseUrl } from "@holdfast/sdk/internal";

// Detects private network addresses, so a misconfiguration can't make the service send requests to them.

/** Hostnames that only resolve on a private network. Names without a dot are also treated as private. */
const PRIVATE_HOSTNAME_PATTERN =
  /(?:^|\.)(?:localhost|local|localdomain|internal|intranet|private|corp|home|lan|home\.arpa|test|invalid|example|onion)$/;

/** All non-public ranges (RFC 6890 and its registry). */
const PRIVATE_IPV4_RANGES: readonly (readonly [networkAddress: string, prefixBits: number])[] = [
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
  if (/^\d+\.\d+\.\d+\.\d+$/.test(name)) return isPrivateIpv4(ipv4ToNumber(name));
  return !name.includes(".") || PRIVATE_HOSTNAME_PATTERN.test(name);
}

function ipv4ToNumber(ipv4: string): number {
  return ipv4.split(".").reduce((sum, octet) => sum * 256 + Number(octet), 0);
}

function isPrivateIpv4(address: number): boolean {
  return PRIVATE_IPV4_RANGES.some(([networkAddress, prefixBits]) => {
    const rangeSize = 2 ** (32 - prefixBits);
    return Math.floor(address / rangeSize) === Math.floor(ipv4ToNumber(networkAddress) / rangeSize);
  });
}

function isPrivateIpv6(address: string): boolean {
  const url = parseUrl(`http://[${address.replace(/%.*/s, "")}]`);
  if (url === undefined) return true;
  const groups = parseIpv6Groups(url.hostname.slice(1, -1));
  const [firstGroup = 0, secondGroup = 0, thirdGroup = 0] = groups;
  const embedsPrivateIpv4 = (highGroup = 0, lowGroup = 0) => isPrivateIpv4(highGroup * 65_536 + lowGroup);
  // Embedded IPv4 addresses: mapped, translated, and 6to4.
  if (groups.slice(0, 5).every((group) => group === 0) && groups[5] === 0xffff)
    return embedsPrivateIpv4(groups[6], groups[7]);
  if (firstGroup === 0x64 && secondGroup === 0xff9b && groups.slice(2, 6).every((group) => group === 0))
    return embedsPrivateIpv4(groups[6], groups[7]);
  if (firstGroup === 0x2002) return embedsPrivateIpv4(secondGroup, thirdGroup);
  // Otherwise, only global unicast is public, excluding the protocol assignment and documentation ranges.
  const isGlobalUnicast = (firstGroup & 0xe000) === 0x2000;
  return (
    !isGlobalUnicast ||
    (firstGroup === 0x2001 && (secondGroup < 0x200 || secondGroup === 0xdb8)) ||
    (firstGroup === 0x3fff && secondGroup < 0x1000)
  );
}

/** @param address - In URL form: hexadecimal, with no zone. */
function parseIpv6Groups(address: string): number[] {
  const [head = "", tail = ""] = address.split("::");
  const parseGroups = (groupsText: string) =>
    groupsText === "" ? [] : groupsText.split(":").map((hex) => Number.parseInt(hex, 16));
  const [headGroups, tailGroups] = [parseGroups(head), parseGroups(tail)];
  return [...headGroups, ...Array<number>(8 - headGroups.length - tailGroups.length).fill(0), ...tailGroups];
}
