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

type MediaTypeMap = Readonly<Record<string, { readonly schema: Schema; readonly example?: unknown }>>;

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

export function resolveRef<T extends object>(api: OpenApiDocument, valueOrRef: T | OpenApiReference): T {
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

export function createExample(api: OpenApiDocument, schema: Schema): unknown {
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

export interface OperationProps {
  readonly api: OpenApiDocument;
  readonly path: string;
  readonly method: string;
  readonly operation: Operation;
}
