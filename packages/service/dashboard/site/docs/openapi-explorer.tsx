import { signal, useSignal } from "@preact/signals";

export interface OpenApiDocument {
  readonly info: { readonly title: string; readonly version: string; readonly description?: string };
  readonly paths: Readonly<Record<string, Readonly<Record<string, Operation>>>>;
  readonly components: {
    readonly schemas: Readonly<Record<string, Schema>>;
    readonly parameters?: Readonly<Record<string, Parameter>>;
  };
}

export interface Operation {
  readonly operationId: string;
  readonly summary?: string;
  readonly description?: string;
  readonly tags?: readonly string[];
  readonly security?: readonly Readonly<Record<string, readonly string[]>>[];
  readonly parameters?: readonly (Parameter | OpenApiReference)[];
  readonly requestBody?: { readonly content: MediaTypeMap };
  readonly responses: Readonly<
    Record<string, { readonly description: string; readonly content?: MediaTypeMap }>
  >;
}

export interface Parameter {
  readonly name: string;
  readonly in: string;
  readonly required?: boolean;
  readonly description?: string;
  readonly schema: Schema;
}

interface OpenApiReference {
  readonly $ref: string;
}

type MediaTypeMap = Readonly<Record<string, { readonly schema: Schema }>>;

export interface Schema {
  readonly $ref?: string;
  readonly type?: string | readonly string[];
  readonly description?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly items?: Schema;
  readonly anyOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
  readonly allOf?: readonly Schema[];
  readonly enum?: readonly unknown[];
  readonly const?: unknown;
  readonly default?: unknown;
  readonly example?: unknown;
  readonly examples?: readonly unknown[];
  readonly minimum?: number;
  readonly maximum?: number;
  readonly minLength?: number;
  readonly maxLength?: number;
}

function resolveRef<T extends object>(api: OpenApiDocument, valueOrRef: T | OpenApiReference): T {
  const { $ref } = valueOrRef as Partial<OpenApiReference>;
  if ($ref === undefined) return valueOrRef as T;
  const path = $ref.replace("#/", "").split("/");
  return path.reduce<unknown>((node, key) => (node as Record<string, unknown>)[key], api) as T;
}

/** A short description of a type, such as `integer, 10 to 86400000` or `list of Lease`. */
export function describeType(schema: Schema): string {
  const {
    $ref,
    type,
    items,
    enum: enumValues,
    const: constValue,
    minimum,
    maximum,
    minLength,
    maxLength,
  } = schema;
  const unionSchemas = schema.anyOf ?? schema.oneOf;
  if ($ref !== undefined) return $ref.split("/").at(-1) ?? "";
  if (unionSchemas) return [...new Set(unionSchemas.map(describeType))].join(" or ");
  if (schema.allOf) return schema.allOf.map(describeType).join(" and ");
  if (enumValues) return enumValues.map((value) => JSON.stringify(value)).join(" or ");
  if (constValue !== undefined) return JSON.stringify(constValue);
  const typeName = items ? `list of ${describeType(items)}` : [type ?? "any"].flat().join(" or ");
  const [min, max] = [minimum ?? minLength, maximum ?? maxLength];
  const rangeText = max === undefined ? (min ? `at least ${min}` : "") : `${min ?? 0} to ${max}`;
  return (
    (rangeText && `${typeName}, ${rangeText}${(minLength ?? maxLength) ? " characters" : ""}`) || typeName
  );
}

export function formatSchema(api: OpenApiDocument, schema: Schema, indent = ""): string {
  const { properties = {}, required = [], anyOf, oneOf, allOf, items } = resolveRef(api, schema);
  const propertyLines = Object.entries(properties).map(([name, property]) => {
    const { description } = resolveRef(api, property);
    const line = `${indent}${name}${required.includes(name) ? "" : "?"}: ${describeType(property)}`;
    return `${line}${description ? `  // ${description}` : ""}\n${formatSchema(api, property, `${indent}  `)}`;
  });
  const subschemas = anyOf ?? oneOf ?? allOf ?? (items ? [items] : []);
  return [...propertyLines, ...subschemas.map((subschema) => formatSchema(api, subschema, indent))].join("");
}

function createExample(api: OpenApiDocument, schema: Schema): unknown {
  const {
    example,
    examples,
    default: defaultValue,
    properties,
    required = [],
    ...otherKeywords
  } = resolveRef(api, schema);
  const explicitExample = example ?? examples?.[0] ?? defaultValue;
  if (explicitExample !== undefined) return explicitExample;
  if (!properties)
    return otherKeywords.items
      ? [createExample(api, otherKeywords.items)]
      : otherKeywords.type === "string"
        ? ""
        : undefined;
  const requiredProperties = Object.entries(properties).filter(([name]) => required.includes(name));
  return Object.fromEntries(
    requiredProperties.map(([name, propertySchema]) => [name, createExample(api, propertySchema)]),
  );
}

export function DescriptionText({ text = "" }: { text?: string | undefined }) {
  const parts = text.split("`");
  return text === "" ? null : (
    <p>{parts.map((part, i) => (i % 2 === 1 ? <code key={part}>{part}</code> : part))}</p>
  );
}

/** The API key for requests from this page. Never persisted. */
export const apiKey = signal("");

export interface OperationProps {
  readonly api: OpenApiDocument;
  readonly path: string;
  readonly method: string;
  readonly operation: Operation;
}

export function TryItForm({ api, method, path, operation }: OperationProps) {
  const responseText = useSignal("");
  const activeRequestController = useSignal<AbortController | undefined>(undefined);
  const parameters = (operation.parameters ?? []).map((parameterOrRef) =>
    resolveRef<Parameter>(api, parameterOrRef),
  );
  const [bodyContent] = Object.values(operation.requestBody?.content ?? {});

  async function sendRequest(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    const controller = new AbortController();
    activeRequestController.value = controller;
    responseText.value = "";
    try {
      const form = new FormData(event.currentTarget as HTMLFormElement);
      const [url, headers] = buildUrlAndHeaders(path, parameters, form);
      if (bodyContent) headers.set("content-type", "application/json");
      const response = await fetch(url, {
        method,
        headers,
        signal: controller.signal,
        ...(bodyContent && { body: String(form.get("body")) }),
      });
      responseText.value = `HTTP ${response.status}\n\n`;
      const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
      for (let chunk = await reader?.read(); chunk?.value; chunk = await reader?.read())
        responseText.value += chunk.value;
      responseText.value = prettyPrintResponse(responseText.value);
    } catch (error) {
      if (!controller.signal.aborted)
        responseText.value = `The service didn't respond: ${(error as Error).message}`;
    } finally {
      activeRequestController.value = undefined;
    }
  }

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
            defaultValue={JSON.stringify(createExample(api, bodyContent.schema) ?? {}, null, 2)}
          />
        </label>
      )}
      {activeRequestController.value ? (
        <button type="button" onClick={() => activeRequestController.value?.abort()}>
          Stop
        </button>
      ) : (
        <button type="submit">Send</button>
      )}
      {responseText.value && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: scrollable content must be reachable by keyboard.
        <pre tabIndex={0} aria-live="polite">
          {responseText.value}
        </pre>
      )}
    </form>
  );
}

/** Resolves the URL relative to the page, which a proxy may mount under a subpath. */
function buildUrlAndHeaders(path: string, parameters: readonly Parameter[], form: FormData): [URL, Headers] {
  let filledPath = `.${path}`;
  const query = new URLSearchParams();
  const headers = new Headers(apiKey.value === "" ? {} : { authorization: `Bearer ${apiKey.value}` });
  for (const { name, in: location } of parameters) {
    const value = String(form.get(`${location}:${name}`));
    if (location === "path") filledPath = filledPath.replace(`{${name}}`, encodeURIComponent(value));
    else if (value !== "") (location === "query" ? query : headers).set(name, value);
  }
  const url = new URL(filledPath, document.baseURI);
  url.search = query.toString();
  return [url, headers];
}

function prettyPrintResponse(text: string): string {
  const [status = "", body = ""] = text.split("\n\n", 2);
  try {
    return `${status}\n\n${JSON.stringify(JSON.parse(body), null, 2)}`;
  } catch {
    return text;
  }
}
