import { sha256 } from "../../core/sha-hashes.ts";

const MAX_TRIGGER_LENGTH = 48;

/** Hashes a long trigger name, because it can become part of an occurrence ID, whose length is limited. */
export async function shortenTriggerName(name: string): Promise<string> {
  return name.length <= MAX_TRIGGER_LENGTH ? name : (await sha256(name)).slice(0, MAX_TRIGGER_LENGTH);
}
