import { Hono } from "hono";
import { atHour, BINARY_BODY, binaryResult, FORM, paymentRequest, scope, typedResult } from "../../inputs.ts";
import type { Scenarios, Session } from "../scenario.ts";

/** Sends a request through the Hono middleware, which every build has. Returns the response's status. */
async function pay({ build, store }: Session, request: Request, response: Response): Promise<number> {
  const app = new Hono().post("/payments", build.idempotency({ store, scope }), () => response);
  const answer = await app.request(request);
  await answer.arrayBuffer();
  return answer.status;
}

export const RESULT_SCENARIOS = {
  results: {
    async record({ build, store }) {
      const once = build.createOnce({ store });
      await once("charge", () => ({ id: "ch_1", euro: "€" }), { fingerprint: "420" });
      await once("nothing", () => {});
      // Up to 9f9c896a, this call rejects after the work is done.
      await once("too large", () => "x".repeat(2_000_000)).catch(() => {});
    },
  },

  typedResults: {
    since: "8a7264d5",
    async record({ build, store }) {
      await build.createOnce({ store })("typed", typedResult);
      await build.createCron({ store }).run({ job: "typed", occurrence: atHour(0) }, typedResult);
    },
  },

  binaryResults: {
    since: "a89e7559",
    async record({ build, store }) {
      const once = build.createOnce({ store });
      await once("binary", binaryResult);
      await once("response", () => new Response("paid", { status: 201, headers: { etag: '"v1"' } }));
    },
  },

  responses: {
    async record(session) {
      const cookie = { "x-middleware-set-cookie": "session=ann" };
      const headers = { location: "/payments/1", ...cookie };
      await pay(session, paymentRequest("json"), Response.json({ id: "ch_1" }, { status: 201, headers }));
      await pay(session, paymentRequest("binary"), new Response(BINARY_BODY));
      await pay(session, paymentRequest("form", FORM), new Response("paid"));
      await pay(session, paymentRequest("large"), new Response("x".repeat(2_000_000)));
    },
  },

  reusedKeys: {
    async record(session) {
      const paid = () => new Response("paid", { status: 201 });
      const correction = { body: "421" };
      await pay(session, paymentRequest("forbidden"), new Response("not your card", { status: 403 }));
      const afterForbidden = await pay(session, paymentRequest("forbidden", correction), paid());
      // The same steps for two keys, except that only one is corrected, which shows whether this build allows it.
      for (const key of ["invalid", "probe"])
        await pay(session, paymentRequest(key), new Response("no such card", { status: 400 }));
      const afterInvalid = await pay(session, paymentRequest("probe", correction), paid());
      return { afterForbidden, afterInvalid };
    },
  },
} satisfies Scenarios;
