// Classes a user might bind by mistake. Each has a binding with the same name.
import { HoldfastObject } from "../../../../packages/sdk/stores/durable-object/index.ts";

export class WithoutSqlite extends HoldfastObject {}

export class WithoutFetch {}

export class Counter {
  fetch = () => new Response("1");
}
