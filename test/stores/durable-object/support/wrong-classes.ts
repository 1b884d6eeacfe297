// Classes that a user may bind by mistake. Each has a binding of its name.
import { HoldfastObject } from "../../../../packages/sdk/stores/durable-object/index.ts";

export class WithoutSqlite extends HoldfastObject {}

export class WithoutFetch {}

export class Counter {
  fetch = () => new Response("1");
}
