/** redlock's types cannot be resolved through its `exports`. The replacement's are the same, except for the clients. */
declare module "redlock" {
  type Facade = typeof import("../../packages/sdk/compat/redlock/index.ts");
  type Settings = import("../../packages/sdk/compat/redlock/index.ts").Settings;

  export const ExecutionError: Facade["ExecutionError"];
  export const ResourceLockedError: Facade["ResourceLockedError"];
  export const Lock: Facade["Lock"];
  const Redlock: new (clients: object[], settings?: Partial<Settings>) => InstanceType<Facade["default"]>;
  export default Redlock;
}
/** redlock 4 has no types. Its documentation describes those of the replacement, except for the clients. */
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

/** What the tests' Workers import from their runtime. */
declare module "cloudflare:workers" {
  export const env: unknown;
  export function waitUntil(work: Promise<unknown>): void;
}
