import { signal, useSignal } from "@preact/signals";

export interface Api {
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
  readonly parameters?: readonly (Parameter | Reference)[];
  readonly requestBody?: { readonly content: Content };
  readonly responses: Readonly<Record<string, { readonly description: string; readonly content?: Content }>>;
}

export interface Parameter {
  readonly name: string;
  readonly in: string;
  readonly required?: boolean;
  readonly description?: string;
  readonly schema: Schema;
}

interface Reference {
  readonly $ref: string;
}

type Content = Readonly<Record<string, { readonly schema: Schema }>>;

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

function resolved<T extends object>(api: Api, part: T | Reference): T {
  const { $ref } = part as Partial<Reference>;
  if ($ref === undefined) return part as T;
  const path = $ref.replace("#/", "").split("/");
  return path.reduce<unknown>((at, key) => (at as Record<string, unknown>)[key], api) as T;
}

/** A short description of a type, such as `integer, 10 to 86400000` or `list of Lease`. */
export function describeType(schema: Schema): string {
  const { $ref, type, items, enum: values, const: only, minimum, maximum, minLength, maxLength } = schema;
  const choices = schema.anyOf ?? schema.oneOf;
  if ($ref !== undefined) return $ref.split("/").at(-1) ?? "";
  if (choices) return [...new Set(choices.map(describeType))].join(" or ");
  if (schema.allOf) return schema.allOf.map(describeType).join(" and ");
  if (values) return values.map((value) => JSON.stringify(value)).join(" or ");
  if (only !== undefined) return JSON.stringify(only);
  const name = items ? `list of ${describeType(items)}` : [type ?? "any"].flat().join(" or ");
  const [least, most] = [minimum ?? minLength, maximum ?? maxLength];
  const range = most === undefined ? (least ? `at least ${least}` : "") : `${least ?? 0} to ${most}`;
  return (range && `${name}, ${range}${(minLength ?? maxLength) ? " characters" : ""}`) || name;
}

export function outline(api: Api, schema: Schema, indent = ""): string {
  const { properties = {}, required = [], anyOf, oneOf, allOf, items } = resolved(api, schema);
  const own = Object.entries(properties).map(([name, property]) => {
    const { description } = resolved(api, property);
    const line = `${indent}${name}${required.includes(name) ? "" : "?"}: ${describeType(property)}`;
    return `${line}${description ? `  // ${description}` : ""}\n${outline(api, property, `${indent}  `)}`;
  });
  const parts = anyOf ?? oneOf ?? allOf ?? (items ? [items] : []);
  return [...own, ...parts.map((part) => outline(api, part, indent))].join("");
}

function createExample(api: Api, schema: Schema): unknown {
  const { example, examples, default: standard, properties, required = [], ...whole } = resolved(api, schema);
  const own = example ?? examples?.[0] ?? standard;
  if (own !== undefined) return own;
  if (!properties)
    return whole.items ? [createExample(api, whole.items)] : whole.type === "string" ? "" : undefined;
  const parts = Object.entries(properties).filter(([name]) => required.includes(name));
  return Object.fromEntries(parts.map(([name, part]) => [name, createExample(api, part)]));
}

export function Prose({ text = "" }: { text?: string | undefined }) {
  const parts = text.split("`");
  return text === "" ? null : (
    <p>{parts.map((part, i) => (i % 2 === 1 ? <code key={part}>{part}</code> : part))}</p>
  );
}

/** The API key for requests from this page. Never persisted. */
export const key = signal("");

export interface EntryProps {
  readonly api: Api;
  readonly path: string;
  readonly method: string;
  readonly operation: Operation;
}

export function Try({ api, method, path, operation }: EntryProps) {
  const answer = useSignal("");
  const running = useSignal<AbortController | undefined>(undefined);
  const parameters = (operation.parameters ?? []).map((part) => resolved<Parameter>(api, part));
  const [body] = Object.values(operation.requestBody?.content ?? {});

  async function send(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    const controller = new AbortController();
    running.value = controller;
    answer.value = "";
    try {
      const given = new FormData(event.currentTarget as HTMLFormElement);
      const [url, headers] = addressed(path, parameters, given);
      if (body) headers.set("content-type", "application/json");
      const response = await fetch(url, {
        method,
        headers,
        signal: controller.signal,
        ...(body && { body: String(given.get("body")) }),
      });
      answer.value = `HTTP ${response.status}\n\n`;
      const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
      for (let part = await reader?.read(); part?.value; part = await reader?.read())
        answer.value += part.value;
      answer.value = indented(answer.value);
    } catch (error) {
      if (!controller.signal.aborted)
        answer.value = `The service didn't respond: ${(error as Error).message}`;
    } finally {
      running.value = undefined;
    }
  }

  return (
    <form class="try" onSubmit={send}>
      {parameters.map(({ name, in: place, required, schema, description }) => (
        <div key={name}>
          <label>
            <span>
              {name} <span class="muted">{`${place}, ${describeType(schema)}`}</span>
              {required && <span data-tone="warn"> required</span>}
            </span>
            <input
              name={`${place}:${name}`}
              required={required}
              defaultValue={required ? String(createExample(api, schema) ?? "") : ""}
            />
          </label>
          <Prose text={description} />
        </div>
      ))}
      {body && (
        <label>
          <span>Body</span>
          <textarea
            name="body"
            rows={6}
            defaultValue={JSON.stringify(createExample(api, body.schema) ?? {}, null, 2)}
          />
        </label>
      )}
      {running.value ? (
        <button type="button" onClick={() => running.value?.abort()}>
          Stop
        </button>
      ) : (
        <button type="submit">Send</button>
      )}
      {answer.value && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: scrollable content must be reachable by keyboard.
        <pre tabIndex={0} aria-live="polite">
          {answer.value}
        </pre>
      )}
    </form>
  );
}

/** Resolves the URL relative to the page, which a proxy may mount under a subpath. */
function addressed(path: string, parameters: readonly Parameter[], given: FormData): [URL, Headers] {
  let filled = `.${path}`;
  const query = new URLSearchParams();
  const headers = new Headers(key.value === "" ? {} : { authorization: `Bearer ${key.value}` });
  for (const { name, in: place } of parameters) {
    const value = String(given.get(`${place}:${name}`));
    if (place === "path") filled = filled.replace(`{${name}}`, encodeURIComponent(value));
    else if (value !== "") (place === "query" ? query : headers).set(name, value);
  }
  const url = new URL(filled, document.baseURI);
  url.search = query.toString();
  return [url, headers];
}

function indented(text: string): string {
  const [status = "", body = ""] = text.split("\n\n", 2);
  try {
    return `${status}\n\n${JSON.stringify(JSON.parse(body), null, 2)}`;
  } catch {
    return text;
  }
}
