import fc from "fast-check";

// Property tests use a fixed seed so results depend only on the commit. To override it, run
// `HOLDFAST_PROPERTY_SEED=7 npm test`.
fc.configureGlobal({ seed: Number(process.env.HOLDFAST_PROPERTY_SEED ?? 1) });
