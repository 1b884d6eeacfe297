import { render } from "preact";
import "../styles/tokens.css";
import "../styles/base.css";
import "../styles/layout.css";
import "../styles/docs.css";
import { type Api, describeType, type EntryProps, key, outline, Prose, Try } from "./api.tsx";

function Reference({ api }: { api: Api }) {
  const all = Object.entries(api.paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, operation]) => ({ path, method, operation })),
  );
  const groups = [...new Set(all.map(({ operation }) => operation.tags?.[0] ?? "Other"))];
  return (
    <>
      <Prose text={api.info.description} />
      <label class="key">
        <span>API key for requests from this page (not stored)</span>
        <input
          type="password"
          autocomplete="off"
          value={key.value}
          onInput={(event) => (key.value = event.currentTarget.value)}
        />
      </label>
      {groups.map((group) => (
        <section key={group}>
          <h2>{group}</h2>
          {all
            .filter(({ operation }) => (operation.tags?.[0] ?? "Other") === group)
            .map((one) => (
              <Entry key={one.operation.operationId} api={api} {...one} />
            ))}
        </section>
      ))}
    </>
  );
}

function Entry(props: EntryProps) {
  const { api, path, method, operation } = props;
  const { operationId, summary, description, requestBody, responses, security = [] } = operation;
  const scopes = [...new Set(security.flatMap((one) => Object.values(one).flat()))];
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
          <pre>{outline(api, body.schema)}</pre>
        </>
      )}
      <h3>Try it</h3>
      <Try {...props} />
      <h3>Responses</h3>
      {Object.entries(responses).map(([status, { description: meaning, content }]) => (
        <details key={status}>
          <summary>
            <strong>{status}</strong> {meaning}
          </summary>
          {Object.entries(content ?? {}).map(([type, { schema }]) => (
            <pre key={type}>{`${type}: ${describeType(schema)}\n\n${outline(api, schema)}`}</pre>
          ))}
        </details>
      ))}
    </details>
  );
}

const reference = document.getElementById("reference") as HTMLElement;
const answer = await fetch(new URL("./openapi.json", document.baseURI)).catch(() => undefined);
if (answer?.ok) {
  render(<Reference api={(await answer.json()) as Api} />, reference);
  document.getElementById(location.hash.slice(1))?.scrollIntoView();
} else
  reference.textContent = "The service did not return its OpenAPI document. Reload the page to try again.";
