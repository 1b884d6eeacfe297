import { inject } from "vitest";

// Without this check, a rerun could pass using stale scripts or build output.
const reason = inject("whyUnprepared");
if (reason !== undefined) throw new Error(`The tests could not be prepared. ${reason}`);
