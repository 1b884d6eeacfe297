export interface CommandOptions {
  readonly abortSignal: AbortSignal | undefined;
  readonly typeMapping: object;
  readonly timeout: undefined;
  readonly asap: false;
  readonly chainId: symbol | undefined;
}

/**
 * Overrides the client's command options so that replies keep their types and only the store's timeout applies. If the
 * client can abort safely, commands that time out while queued aren't sent.
 */
export function createCommandOptions(
  client: object,
  getSignal: () => AbortSignal,
  chainId?: symbol,
): CommandOptions {
  const abortSignal = canAbortSafely(client) ? getSignal() : undefined;
  return { abortSignal, typeMapping: {}, timeout: undefined, asap: false, chainId };
}

/**
 * Before node-redis 6.2, aborting two consecutive unsent commands corrupts the client's queue, and the app's next
 * command never gets a reply. Clients don't expose their version, so look for a command that 6.2 added.
 */
export function canAbortSafely(client: object): boolean {
  return "sDiffCard" in client;
}
