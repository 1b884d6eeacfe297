import { inject } from "vitest";

// Without this check, a rerun could pass using stale scripts or build output.
const why = inject("whyUnprepared");
if (why !== undefined) throw new Error(`The tests could not be prepared. ${why}`);
