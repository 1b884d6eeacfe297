import { inject } from "vitest";

// Without this, a repeated run would pass on the scripts or the build of an earlier one.
const why = inject("whyUnprepared");
if (why !== undefined) throw new Error(`The tests could not be prepared. ${why}`);
