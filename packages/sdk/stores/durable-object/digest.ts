import { sha1 } from "@noble/hashes/legacy.js";
import { bytesToHex, utf8ToBytes } from "@noble/hashes/utils.js";

/** 40 hexadecimal digits. `crypto.subtle` is asynchronous, and a command must run in one piece. */
export function digest(text: string): string {
  return bytesToHex(sha1(utf8ToBytes(text)));
}
