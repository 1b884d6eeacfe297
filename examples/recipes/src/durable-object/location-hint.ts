import { durableObjectStore } from "holdfast/durable-object";

/** The part of `DurableObjectNamespace` that this file uses. */
interface Binding<Id> {
  idFromName(name: string): Id;
  get(id: Id, options: { locationHint: "weur" }): unknown;
}

/**
 * Wraps the binding to set a location hint for new objects.
 *
 * To keep data in a jurisdiction instead, pass `env.HOLDFAST.jurisdiction("eu")` to `durableObjectStore`. Do that only
 * in production, because local workerd rejects it.
 */
export function storeInEurope<Id>(env: { HOLDFAST: Binding<Id> }) {
  return durableObjectStore({
    idFromName: (name) => env.HOLDFAST.idFromName(name),
    get: (id) => env.HOLDFAST.get(id, { locationHint: "weur" }),
  });
}
