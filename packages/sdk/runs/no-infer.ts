/** `NoInfer` requires TypeScript 5.4, but the package's types must work with 5.2. */
export type NotInferred<T> = [T][T extends unknown ? 0 : never];
