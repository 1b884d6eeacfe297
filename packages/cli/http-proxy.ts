import http from "node:http";

const PROXY_VARIABLES = ["https_proxy", "HTTPS_PROXY", "http_proxy", "HTTP_PROXY"] as const;
const LOOPBACK_HOSTS = ["localhost", "127.0.0.1", "::1"];

/** Proxy details to append to network errors. Empty if there's no proxy. */
let currentProxyHint = "";
export function proxyHint(): string {
  return currentProxyHint;
}

/**
 * Routes requests through the proxy set in the environment, as curl and npm do. Node's `fetch` ignores that proxy by
 * default.
 *
 * @param bypassLoopback - Always bypass the proxy for loopback addresses.
 */
export function useProxy(env: Readonly<NodeJS.ProcessEnv>, bypassLoopback = false): void {
  const proxyVariable = PROXY_VARIABLES.find((variable) => env[variable]);
  if (proxyVariable === undefined) return;
  if (!http.setGlobalProxyFromEnv) {
    currentProxyHint = ` ${proxyVariable} is ignored on Node ${process.versions.node}. Holdfast needs Node 26 or later.`;
    return;
  }
  const [httpsProxy, httpProxy] = [env.https_proxy || env.HTTPS_PROXY, env.http_proxy || env.HTTP_PROXY].map(
    (url) => url && (url.includes("://") ? url : `http://${url}`),
  );
  // A remote proxy can't reach our loopback addresses, so requests to them bypass it. They bypass a local proxy only if
  // `bypassLoopback` is set.
  const bypassedHosts =
    bypassLoopback || !LOOPBACK_HOSTS.some((host) => (httpsProxy ?? httpProxy)?.includes(host))
      ? LOOPBACK_HOSTS
      : [];
  try {
    http.setGlobalProxyFromEnv({
      ...(httpsProxy && { https_proxy: httpsProxy }),
      ...(httpProxy && { http_proxy: httpProxy }),
      no_proxy: [env.no_proxy || env.NO_PROXY, ...bypassedHosts].filter(Boolean).join(","),
    });
    currentProxyHint = ` Requests go through the proxy set in ${proxyVariable}.`;
  } catch {
    currentProxyHint = ` ${proxyVariable} is ignored because it isn't a valid proxy URL, such as http://proxy:8080.`;
  }
}
