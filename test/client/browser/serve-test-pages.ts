import { join } from "node:path";
import { json } from "node:stream/consumers";
import { bundleApp } from "../../support/bundle-app.ts";
import { type RunningServer, serve } from "../../support/http-server.ts";
import { signToken } from "../sign-jwt.ts";

const PAGES = ["tab", "worker", "react", "renewal", "cross-browser", "prerendered", "page-and-worker"];

export interface Site extends RunningServer {
  /** Each page's latest report. */
  readonly reports: Record<string, string>;
}

/** Serves `pages/`, bundled like an application. */
export async function startSite(): Promise<Site> {
  const files = new Map<string, string>();
  for (const page of PAGES) {
    const input = join(import.meta.dirname, `pages/${page}.ts`);
    files.set(`/${page}.js`, await bundleApp(input, "browser"));
    files.set(
      `/${page}.html`,
      `<!doctype html><title>${page}</title><div id="root"></div><script type="module" src="${page}.js"></script>`,
    );
  }
  files.set("/elsewhere.html", "<!doctype html><title>elsewhere</title>");
  const reports: Record<string, string> = {};
  const server = await serve(async (request, response) => {
    const { pathname: path, searchParams } = new URL(request.url ?? "/", "http://site");
    if (path === "/token")
      return response.end(await signToken("ann", { seconds: Number(searchParams.get("seconds")) }));
    if (searchParams.has("noWorkers")) response.setHeader("content-security-policy", "worker-src 'none'");
    if (request.method === "POST") {
      Object.assign(reports, await json(request));
      return response.writeHead(204).end();
    }
    const type = path.endsWith(".js") ? "text/javascript" : "text/html";
    const file = files.get(path);
    return response.writeHead(file === undefined ? 404 : 200, { "content-type": type }).end(file ?? "");
  });
  return { ...server, reports };
}
