import { render } from "preact";
import "../styles/tokens.css";
import "../styles/base.css";
import "../styles/layout.css";
import "../styles/docs.css";
import {
  apiKey,
  describeType,
  formatSchema,
  type OpenApiDocument,
  type OperationProps,
  Prose,
  TryItForm,
} from "./api.tsx";

function ApiReference({ api }: { api: OpenApiDocument }) {
  const operations = Object.entries(api.paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, operation]) => ({ path, method, operation })),
  );
  const groups = [...new Set(operations.map(({ operation }) => operation.tags?.[0] ?? "Other"))];
  return (
    <>
      <Prose text={api.info.description} />
      <label class="key">
        <span>API key for requests from this page (not stored)</span>
        <input
          type="password"
          autocomplete="off"
          value={apiKey.value}
          onInput={(event) => (apiKey.value = event.currentTarget.value)}
        />
      </label>
      {groups.map((group) => (
        <section key={group}>
          <h2>{group}</h2>
          {operations
            .filter(({ operation }) => (operation.tags?.[0] ?? "Other") === group)
            .map((entry) => (
              <OperationEntry key={entry.operation.operationId} api={api} {...entry} />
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
  const [body] = Object.values(requestBody?.content ?? {});
  return (
    <details class="card operation" id={operationId} open={location.hash === `#${operationId}`}>
      <summary>
        <span class={`method ${method}`}>{method.toUpperCase()}</span> <code>{path}</code>{" "}
        <span>{summary}</span>
      </summary>
      <Prose text={description} />
      {scopes.length > 0 && <p class="muted">Requires {scopes.join(" or ")}.</p>}
      {body && (
        <>
          <h3>Body</h3>
          <pre>{formatSchema(api, body.schema)}</pre>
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

const container = document.getElementById("reference") as HTMLElement;
const response = await fetch(new URL("./openapi.json", document.baseURI)).catch(() => undefined);
if (response?.ok) {
  render(<ApiReference api={(await response.json()) as OpenApiDocument} />, container);
  document.getElementById(location.hash.slice(1))?.scrollIntoView();
} else
  container.textContent = "The service did not return its OpenAPI document. Reload the page to try again.";
