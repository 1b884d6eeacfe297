import { render } from "preact";
import "../styles/design-tokens.css";
import "../styles/base.css";
import "../styles/layout.css";
import "../styles/api-reference.css";
import { ignoreRepeatedClicks } from "../state/ignore-repeated-clicks.ts";
import {
  DescriptionText,
  describeType,
  formatSchema,
  type OpenApiDocument,
  type OperationProps,
} from "./openapi-explorer.tsx";
import { apiKey, TryItForm } from "./try-it-form.tsx";

function ApiReference({ api }: { api: OpenApiDocument }) {
  const operations = Object.entries(api.paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, operation]) => ({ path, method, operation })),
  );
  const tagNames = [...new Set(operations.map(({ operation }) => operation.tags?.[0] ?? "Other"))];
  return (
    <>
      <DescriptionText text={api.info.description} />
      <label class="key">
        <span>API key for requests from this page (not stored)</span>
        <input
          type="password"
          autocomplete="off"
          value={apiKey.value}
          onInput={(event) => (apiKey.value = event.currentTarget.value)}
        />
      </label>
      {tagNames.map((tagName) => (
        <section key={tagName}>
          <h2>{tagName}</h2>
          {operations
            .filter(({ operation }) => (operation.tags?.[0] ?? "Other") === tagName)
            .map((operationEntry) => (
              <OperationEntry key={operationEntry.operation.operationId} api={api} {...operationEntry} />
            ))}
        </section>
      ))}
    </>
  );
}

function OperationEntry(props: OperationProps) {
  const { api, path, method, operation } = props;
  const { operationId, summary, description, requestBody, responses, security = [] } = operation;
  const scopes = [...new Set(security.flatMap((requirement) => Object.values(requirement).flat()))];
  const [bodyContent] = Object.values(requestBody?.content ?? {});
  return (
    <details class="card operation" id={operationId} open={location.hash === `#${operationId}`}>
      <summary>
        <span class={`method ${method}`}>{method.toUpperCase()}</span> <code>{path}</code>{" "}
        <span>{summary}</span>
      </summary>
      <DescriptionText text={description} />
      {scopes.length > 0 && <p class="muted">Requires {scopes.join(" or ")}.</p>}
      {bodyContent && (
        <>
          <h3>Body</h3>
          <pre>{formatSchema(api, bodyContent.schema)}</pre>
        </>
      )}
      <h3>Try it</h3>
      <TryItForm {...props} />
      <h3>Responses</h3>
      {Object.entries(responses).map(([status, { description: statusDescription, content }]) => (
        <details key={status}>
          <summary>
            <strong>{status}</strong> {statusDescription}
          </summary>
          {Object.entries(content ?? {}).map(([type, { schema }]) => (
            <pre key={type}>{`${type}: ${describeType(schema)}\n\n${formatSchema(api, schema)}`}</pre>
          ))}
        </details>
      ))}
    </details>
  );
}

ignoreRepeatedClicks();
const container = document.getElementById("reference") as HTMLElement;
const openApiResponse = await fetch(new URL("./openapi.json", document.baseURI)).catch(() => undefined);
if (openApiResponse?.ok) {
  render(<ApiReference api={(await openApiResponse.json()) as OpenApiDocument} />, container);
  document.getElementById(location.hash.slice(1))?.scrollIntoView();
} else
  container.textContent = "The service did not return its OpenAPI document. Reload the page to try again.";
