import { Hono } from "hono";
import { idempotency } from "../../../packages/sdk/http/hono/index.ts";
import { idempotent } from "../../../packages/sdk/http/index.ts";

// The routes from examples/next, implemented with each fetch handler signature.

type Env = { readonly SHOP_URL: string };
type Fetch = (request: Request, env: Env, context?: never) => Response | Promise<Response>;

async function order(request: Request, { SHOP_URL }: Env): Promise<Response> {
  const shopResponse = await fetch(`${SHOP_URL}/orders`, { method: "POST", body: await request.text() });
  const headers = { "content-type": shopResponse.headers.get("content-type") ?? "application/json" };
  return new Response(shopResponse.body, { status: shopResponse.status, headers });
}

async function checkOut(form: FormData, { SHOP_URL }: Env): Promise<Response> {
  const shopResponse = await fetch(`${SHOP_URL}/orders`, {
    method: "POST",
    body: JSON.stringify({ item: form.get("item") }),
  });
  return new Response(null, {
    status: 303,
    headers: { location: `${SHOP_URL}/thanks/${await shopResponse.text()}` },
  });
}

const FORM_OPTIONS = { scope: () => "guests", waitMs: 30_000 };
const callerOf = ({ headers }: Request) => headers.get("authorization");
const keyOf = async (request: Pick<Request, "formData">) => (await request.formData()).get("key")?.toString();

/** `(request, env, ctx)`, as in a Worker. */
function createRequestApp(): Fetch {
  const orders: Fetch = idempotent(order, { scope: callerOf });
  const checkout: Fetch = idempotent(
    async (request: Request, env: Env) => checkOut(await request.formData(), env),
    {
      ...FORM_OPTIONS,
      key: keyOf,
    },
  );
  return (request, ...rest) => (request.url.endsWith("/checkout") ? checkout : orders)(request, ...rest);
}

/** `({ request, … })`, as in SvelteKit and Remix. Remix handlers may throw their response. */
function createEventApp(): Fetch {
  type Event = { readonly request: Request; readonly context: Env };
  const orders = idempotent(({ request, context }: Event) => order(request, context), {
    scope: ({ request }) => callerOf(request),
  });
  const checkout = idempotent(
    async ({ request, context }: Event): Promise<Response> => {
      throw await checkOut(await request.formData(), context);
    },
    { ...FORM_OPTIONS, key: ({ request }) => keyOf(request) },
  );
  return (request, context) =>
    (request.url.endsWith("/checkout") ? checkout : orders)({ request, context }).catch((thrown: unknown) =>
      thrown instanceof Error ? Promise.reject(thrown) : (thrown as Response),
    );
}

function createHonoApp(): Fetch {
  return new Hono<{ Bindings: Env }>()
    .post("/orders", idempotency({ scope: (c) => callerOf(c.req.raw) }), (c) => order(c.req.raw, c.env))
    .post("/checkout", idempotency({ ...FORM_OPTIONS, key: (c) => keyOf(c.req) }), async (c) =>
      checkOut(await c.req.formData(), c.env),
    ).fetch;
}

const APPS = { request: createRequestApp(), event: createEventApp(), hono: createHonoApp() };

export default {
  async fetch(request: Request, env: Env & { readonly SHAPE: keyof typeof APPS }, context?: never) {
    if (request.method === "GET") return new Response("ready");
    return APPS[env.SHAPE](request, env, context);
  },
};
