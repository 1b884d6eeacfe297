import type { VisitRequest } from "./scenario.ts";

// Local workerd ignores a closed socket, but aborting a service binding's `fetch` cancels a request like a disconnect.

export default {
  async fetch(request: Request, { APP }: { readonly APP: { fetch: typeof fetch } }): Promise<Response> {
    const visit = (await request.json()) as VisitRequest;
    const disconnect = new AbortController();
    if (visit.willCancel) void fetch(`${visit.reportUrl}/canceling`).then(() => disconnect.abort());
    const init = { method: "POST", body: JSON.stringify(visit), signal: disconnect.signal };
    return new Response(await APP.fetch(request.url, init).then((response) => response.text(), String));
  },
};
