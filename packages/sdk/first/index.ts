export { type IsFirstOptions, isFirst } from "./is-first.ts";
