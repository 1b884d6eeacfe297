/** redlock's types can't be resolved through its `exports`. They match our replacement's, except for the clients. */
declare module "redlock" {
  type CompatRedlock = typeof import("../../packages/sdk/compat/redlock/index.ts");
  type Settings = import("../../packages/sdk/compat/redlock/index.ts").Settings;

  export const ExecutionError: CompatRedlock["ExecutionError"];
  export const ResourceLockedError: CompatRedlock["ResourceLockedError"];
  export const Lock: CompatRedlock["Lock"];
  const Redlock: new (
    clients: object[],
    settings?: Partial<Settings>,
  ) => InstanceType<CompatRedlock["default"]>;
  export default Redlock;
}
/** redlock 4 ships without types. Its documented API matches our replacement's, except for the clients. */
declare module "redlock-4" {
  type Facade = typeof import("../../packages/sdk/compat/redlock-4/index.ts").default;
  type Options = import("../../packages/sdk/compat/redlock-4/index.ts").Options;

  const Redlock: Pick<Facade, "Lock" | "LockError"> &
    (new (
      clients: readonly unknown[],
      options?: Options,
    ) => InstanceType<Facade>);
  export default Redlock;
}

/** The runtime imports that the test Workers use. */
declare module "cloudflare:workers" {
  export const env: unknown;
  export function waitUntil(promise: Promise<unknown>): void;
}
