import type { ServerResponse } from "node:http";
import { text } from "node:stream/consumers";
import { type Gate, gate } from "../../support/event-order.ts";
import { type RunningServer, serve } from "../../support/http-server.ts";

/** An item unique to one test. Every handler forwards its order to the shop and returns the shop's response. */
export interface Item {
  readonly name: string;
  /** How many times the item has been ordered. */
  readonly orders: number;
  /** Resolves on the first order. */
  readonly ordered: Promise<void>;
}

/** @param orderNumber - This item's order number, starting at 1. */
export type Responder = (response: ServerResponse, orderNumber: number) => unknown;

export interface Shop extends RunningServer {
  add(respond?: Responder): Item;
}

export const acceptOrder: Responder = (response, orderNumber) =>
  response.writeHead(201, { "content-type": "application/json" }).end(String(orderNumber));

/** The shop serves a form with a new key at `/form?action=…&item=…`. */
export async function startShop(): Promise<Shop> {
  const items = new Map<string, { orders: number; readonly respond: Responder; readonly firstOrder: Gate }>();
  const server = await serve(async (request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? "/", "http://shop");
    if (request.method === "GET")
      return response
        .writeHead(200, { "content-type": "text/html" })
        .end(pathname === "/form" ? renderForm(searchParams) : pathname);
    const item = items.get(JSON.parse(await text(request)).item);
    if (!item) return response.writeHead(404).end();
    item.firstOrder.open();
    return item.respond(response, ++item.orders);
  });

  function add(respond = acceptOrder): Item {
    const name = crypto.randomUUID();
    const item = { orders: 0, respond, firstOrder: gate() };
    items.set(name, item);
    return {
      name,
      ordered: item.firstOrder.opened,
      get orders() {
        return item.orders;
      },
    };
  }
  return { ...server, add };
}

function renderForm(query: URLSearchParams): string {
  return `<form method="post" action="${query.get("action")}">
    <input type="hidden" name="key" value="${crypto.randomUUID()}">
    <input type="hidden" name="item" value="${query.get("item")}">
    <button>Buy</button>
  </form>`;
}
