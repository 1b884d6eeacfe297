import { signal, useSignal } from "@preact/signals";
import { useLayoutEffect, useRef } from "preact/hooks";
import {
  type ExplorerRequest,
  identifyRequest,
  LEASE_OPERATIONS,
  type TrackedRequest,
} from "./identify-request.ts";
import {
  createExample,
  DescriptionText,
  describeType,
  type Operation,
  type OperationProps,
  type Parameter,
  resolveRef,
} from "./openapi-explorer.tsx";
import { recordSecret } from "./shown-secrets.ts";

/** The API key for requests from this page. Never persisted. */
export const apiKey = signal("");

const UNCONFIRMED_WARNING = "The request may have taken effect. Check before you send it again.";

export function TryItForm({ api, method, path, operation }: OperationProps) {
  const responseText = useSignal("");
  /** The latest response for each lease or key. They stay visible so that the user can release or revoke each. */
  const keptResponses = useSignal<ReadonlyMap<string, string>>(new Map());
  const activeRequestController = useSignal<AbortController | undefined>(undefined);
  // Whoever enters the next API key must not see this one's secrets.
  useLayoutEffect(() => {
    activeRequestController.value?.abort();
    responseText.value = "";
    keptResponses.value = new Map();
  }, [apiKey.value]);
  const isStream = useSignal(false);
  const pendingWithdrawals = useSignal(0);
  const withdrawalError = useSignal<Error | undefined>(undefined);
  const parameters = (operation.parameters ?? []).map((parameterOrRef) =>
    resolveRef<Parameter>(api, parameterOrRef),
  );
  const [bodyContent] = Object.values(operation.requestBody?.content ?? {});

  async function sendRequest(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (activeRequestController.value) return;
    const controller = new AbortController();
    activeRequestController.value = controller;
    responseText.value = "";
    isStream.value = false;
    withdrawalError.value = undefined;
    let unseenRequest: TrackedRequest | undefined;
    let warning: string | undefined;
    const addNotes = (...notes: (string | undefined)[]) => {
      responseText.value = [responseText.value.trimEnd(), ...notes].filter(Boolean).join("\n\n");
    };
    try {
      const request = buildRequest(path, parameters, new FormData(event.currentTarget as HTMLFormElement));
      unseenRequest = identifyRequest(operation, request, apiKey.value);
      // Resolve the URL relative to the page, which a proxy may mount under a subpath.
      const url = new URL(`.${request.path}`, document.baseURI);
      url.search = request.query.toString();
      const { headers, body } = request;
      // A request that can be withdrawn knows best what it may leave behind.
      if (unseenRequest) warning = unseenRequest.warning;
      else if (isWrite(method, operation)) warning = UNCONFIRMED_WARNING;
      const response = await fetch(url, { method, headers, body, signal: controller.signal });
      const statusLine = `HTTP ${response.status}\n\n`;
      responseText.value = statusLine;
      isStream.value = response.headers.get("content-type")?.startsWith("text/event-stream") === true;
      const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
      for (let chunk = await reader?.read(); chunk?.value; chunk = await reader?.read())
        responseText.value += chunk.value;
      const secretId = response.ok && recordSecret(operation, responseText.value.slice(statusLine.length));
      responseText.value = prettyPrintResponse(responseText.value);
      if (secretId) keptResponses.value = new Map(keptResponses.value).set(secretId, responseText.value);
      if (isStream.value) addNotes("The stream ended.");
      // A proxy or the service can fail after the database has applied the request.
      if (response.status >= 500) addNotes(warning);
      else unseenRequest?.keep();
    } catch (error) {
      let failure = warning ? "The response was not received" : "The request failed";
      if (responseText.value) failure = isStream.value ? "The stream ended" : "The response was cut off";
      addNotes(controller.signal.aborted ? "Stopped." : `${failure}: ${(error as Error).message}`, warning);
    } finally {
      if (unseenRequest) pendingWithdrawals.value++;
      void unseenRequest?.withdraw().then((rejection) => {
        withdrawalError.value ??= rejection;
        pendingWithdrawals.value--;
      });
      activeRequestController.value = undefined;
    }
  }

  const isSending = activeRequestController.value !== undefined;
  const earlierResponses = [...keptResponses.value.values()]
    .filter((text) => text !== responseText.value)
    .reverse();
  return (
    <form class="try" onSubmit={sendRequest}>
      {parameters.map(({ name, in: location, required, schema, description }) => (
        <div key={name}>
          <label>
            <span>
              {name} <span class="muted">{`${location}, ${describeType(schema)}`}</span>
              {required && <span data-tone="warn"> required</span>}
            </span>
            <input
              name={`${location}:${name}`}
              required={required}
              defaultValue={required ? String(createExample(api, schema) ?? "") : ""}
            />
          </label>
          <DescriptionText text={description} />
        </div>
      ))}
      {bodyContent && (
        <label>
          <span>Body</span>
          <textarea
            name="body"
            rows={6}
            defaultValue={JSON.stringify(
              bodyContent.example ?? createExample(api, bodyContent.schema) ?? {},
              null,
              2,
            )}
          />
        </label>
      )}
      {LEASE_OPERATIONS.includes(operation.operationId) && (
        <p class="muted">
          Replace the sample's <code>owner</code>, and any <code>attemptId</code> or <code>fence</code>, with
          the values from your acquire response. Otherwise, the response describes a lease that has ended,
          even if yours is still held.
        </p>
      )}
      {/* Separate buttons, because one that turns back into Send during a click on Stop would submit the form. */}
      <div>
        <button type="submit" aria-disabled={isSending}>
          Send
        </button>{" "}
        <button type="button" disabled={!isSending} onClick={() => activeRequestController.value?.abort()}>
          Stop
        </button>
      </div>
      {(pendingWithdrawals.value > 0 || withdrawalError.value) && (
        <p class="notice" data-tone="warn" role="status">
          The request hasn't been withdrawn, so it may still{" "}
          {operation.operationId === "createKey" ? "create a key" : "take the lock"}.{" "}
          {withdrawalError.value
            ? `The withdrawal was rejected: ${withdrawalError.value.message}`
            : "Keep this page open while it retries."}
        </p>
      )}
      {responseText.value && <ResponseText text={responseText.value} followsEnd={isStream.value} />}
      {earlierResponses.map((text) => (
        <ResponseText key={text} text={`Earlier response: ${text}`} />
      ))}
    </form>
  );
}

function ResponseText({ text, followsEnd = false }: { text: string; followsEnd?: boolean }) {
  const ref = useRef<HTMLPreElement>(null);
  // Measure before the new text is added. A user who has scrolled up stays there.
  const box = ref.current;
  const wasAtEnd = !box || box.scrollHeight - box.scrollTop - box.clientHeight < 2;
  useLayoutEffect(() => {
    if (followsEnd && wasAtEnd) ref.current?.scrollTo(0, ref.current.scrollHeight);
  });
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: scrollable content must be reachable by keyboard.
    <pre ref={ref} tabIndex={0} aria-live="polite">
      {text}
    </pre>
  );
}

/** Streams and some reads use POST only because they need a body. */
function isWrite(method: string, { security = [], responses }: Operation): boolean {
  const isRead = security.some(({ key: scopes }) => scopes?.includes("locks:read"));
  const isStream = responses[200]?.content?.["text/event-stream"] !== undefined;
  return method.toUpperCase() !== "GET" && !isRead && !isStream;
}

function buildRequest(
  pathTemplate: string,
  parameters: readonly Parameter[],
  form: FormData,
): ExplorerRequest {
  let path = pathTemplate;
  const query = new URLSearchParams();
  const headers = new Headers(apiKey.value === "" ? {} : { authorization: `Bearer ${apiKey.value}` });
  for (const { name, in: location } of parameters) {
    const value = String(form.get(`${location}:${name}`));
    if (location === "path") path = path.replace(`{${name}}`, encodeURIComponent(value));
    else if (value !== "") (location === "query" ? query : headers).set(name, value);
  }
  const body = form.get("body") as string | null;
  if (body !== null) headers.set("content-type", "application/json");
  return { path, query, headers, body };
}

function prettyPrintResponse(text: string): string {
  const [status = "", body = ""] = text.split("\n\n", 2);
  try {
    return `${status}\n\n${JSON.stringify(JSON.parse(body), null, 2)}`;
  } catch {
    return text;
  }
}
