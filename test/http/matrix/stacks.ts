/** Handwritten timeouts either throw an error or return a 503. The others belong to a framework. */
export type Timeout = "throwing timeout" | "returning timeout" | "timeout()" | "handlerTimeout";
export type Layer = "wrapper" | "transaction" | Timeout;

/** One way to put an app together. */
export interface Stack {
  /** Middleware, outermost first. */
  readonly layers: readonly Layer[];
  readonly hasTimeoutMs: boolean;
  readonly hasTransactionInHandler: boolean;
  /** How the layers are combined or mounted. Each adapter has its own values. */
  readonly shape: string;
  readonly hasLockRoute: boolean;
}

export interface Features {
  readonly timeouts: readonly Timeout[];
  readonly shapes: readonly string[];
  /** The shapes whose handler is a Hono handler, and can therefore use `lockRoute`. */
  readonly lockRouteShapes?: readonly string[];
  /** Excludes orders that the framework can't express, or that would build the same app as another order. */
  isPossible?(stack: Stack): boolean;
}

export const isTimeout = (layer: Layer): layer is Timeout => layer !== "wrapper" && layer !== "transaction";

/** Returns the layers before and after the wrapper. */
export function splitAtWrapper({ layers }: Stack): [before: Layer[], after: Layer[]] {
  const index = layers.indexOf("wrapper");
  return [layers.slice(0, index), layers.slice(index + 1)];
}

function ordersOf(layers: readonly Layer[]): Layer[][] {
  if (layers.length === 0) return [[]];
  return layers.flatMap((first) =>
    ordersOf(layers.filter((layer) => layer !== first)).map((rest) => [first, ...rest]),
  );
}

/** Returns every order of at most one timeout, at most one transaction, and the wrapper, in every shape. */
export function generateStacks({
  timeouts,
  shapes,
  lockRouteShapes = [],
  isPossible = () => true,
}: Features): Stack[] {
  const stacks: Stack[] = [];
  for (const timeout of ["none", "timeoutMs", ...timeouts] as const)
    for (const transaction of ["none", "in the handler", "in middleware"]) {
      const unordered: Layer[] = ["wrapper"];
      if (timeout !== "none" && timeout !== "timeoutMs") unordered.push(timeout);
      if (transaction === "in middleware") unordered.push("transaction");
      const options = {
        hasTimeoutMs: timeout === "timeoutMs",
        hasTransactionInHandler: transaction === "in the handler",
      };
      for (const layers of ordersOf(unordered))
        for (const shape of shapes)
          for (const hasLockRoute of lockRouteShapes.includes(shape) ? [false, true] : [false])
            stacks.push({ layers, shape, hasLockRoute, ...options });
    }
  return stacks.filter(isPossible);
}

export function describeStack({
  layers,
  hasTimeoutMs,
  hasTransactionInHandler,
  shape,
  hasLockRoute,
}: Stack): string {
  const steps = layers.map((layer) =>
    layer === "wrapper" && hasTimeoutMs ? "wrapper with timeoutMs" : layer,
  );
  const handler = hasTransactionInHandler ? "handler with a transaction" : "handler";
  return `${[...steps, ...(hasLockRoute ? ["lockRoute"] : []), handler].join(" > ")} (${shape})`;
}
