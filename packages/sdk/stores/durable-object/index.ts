export { durableObjectStore } from "./durable-object-store.ts";
export { HoldfastObject } from "./holdfast-object.ts";
export type { HoldfastBinding } from "./platform.ts";
