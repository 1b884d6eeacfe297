/**
 * Returns a key for the state that all of a client's stores share. An app may create a view of its client per request,
 * as with node-redis's `withAbortSignal`. Each view is a new object, but they all share Node's table of listeners.
 */
export function clientIdentity(client: object): object {
  return (client as { readonly _events?: object })._events ?? client;
}
