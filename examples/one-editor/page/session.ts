import { createClient } from "holdfast/client";

export type Session = ReturnType<typeof signIn>;

export interface DocumentInfo {
  readonly id: string;
  readonly title: string;
}

/** Everything the page does on behalf of one user. The `x-demo-user` header stands in for a session cookie. */
export function signIn(user: string) {
  async function request(method: string, path: string, json?: object): Promise<Response> {
    const headers = { "x-demo-user": user };
    const body = json ? JSON.stringify(json) : null;
    const signal = AbortSignal.timeout(10_000);
    const response = await fetch(path, { method, headers, body, signal }).catch(throwUnavailable);
    if (!response.ok) throw new Error(await response.text());
    return response;
  }

  const client = createClient({
    url: "/locks",
    getToken: async () => (await request("POST", "/api/lock-token")).text(),
  });

  return {
    user,
    client,
    listDocuments: async (): Promise<DocumentInfo[]> => (await request("GET", "/api/documents")).json(),
    readText: async (id: string) => contentOf(await request("GET", `/api/documents/${id}`)),
    /** Loads the text for editing. After this, the server rejects saves from earlier editors. */
    openText: async (id: string, fence: number) =>
      contentOf(await request("POST", `/api/documents/${id}/open`, { fence })),
    saveText: (id: string, save: { text: string; version: number; fence: number }) =>
      request("PUT", `/api/documents/${id}`, save),
  };
}

/** Replaces browser-specific network errors, such as "Failed to fetch". */
function throwUnavailable(cause: unknown): never {
  throw Object.assign(new Error("The server cannot be reached.", { cause }), { code: "unavailable" });
}

async function contentOf(response: Response) {
  return { text: await response.text(), version: Number(response.headers.get("x-version")) };
}
