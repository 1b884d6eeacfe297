import { inject } from "vitest";

// Without this check, a rerun could pass using stale scripts or build output.
const preparationError = inject("whyUnprepared");
if (preparationError !== undefined) throw new Error(`The tests could not be prepared. ${preparationError}`);
