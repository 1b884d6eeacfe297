export type { HoldfastBinding } from "./cloudflare-types.ts";
export { durableObjectStore } from "./durable-object-store.ts";
export { HoldfastObject } from "./holdfast-object.ts";
