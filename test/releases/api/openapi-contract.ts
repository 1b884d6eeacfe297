type OpenApiNode = { readonly [key: string]: OpenApiNode } | undefined;

/**
 * Lists what clients can rely on, one fact per line: routes, parameters, request and response fields, and enum values.
 */
export function listApiFacts(document: OpenApiNode): Set<string> {
  const facts = new Set<string>();

  function addSchema(schema: OpenApiNode, path: string, seen: readonly string[] = []): void {
    const reference = schema?.$ref as string | undefined;
    if (reference !== undefined) {
      const referencedSchema = document?.components?.schemas?.[reference.split("/").at(-1) ?? ""];
      if (!seen.includes(reference)) addSchema(referencedSchema, path, [...seen, reference]);
      return;
    }
    for (const value of Object.values(schema?.enum ?? {})) facts.add(`${path} = ${value}`);
    for (const [name, field] of Object.entries(schema?.properties ?? {})) {
      facts.add(`${path}.${name}`);
      addSchema(field, `${path}.${name}`, seen);
    }
    const variants = ["anyOf", "oneOf", "allOf"].flatMap((kind) => Object.values(schema?.[kind] ?? {}));
    for (const variant of variants) addSchema(variant, path, seen);
    if (schema?.items) addSchema(schema.items, `${path}[]`, seen);
  }

  function addBodies(message: OpenApiNode, path: string): void {
    for (const body of Object.values(message?.content ?? {})) addSchema(body?.schema, path);
  }

  for (const [path, methods] of Object.entries(document?.paths ?? {}))
    for (const [method, operation] of Object.entries(methods ?? {})) {
      const route = `${method.toUpperCase()} ${path}`;
      facts.add(route);
      for (const parameter of Object.values(operation?.parameters ?? {})) {
        facts.add(`${route} ${parameter?.in} ${parameter?.name}`);
        addSchema(parameter?.schema, `${route} ${parameter?.in} ${parameter?.name}`);
      }
      addBodies(operation?.requestBody, `${route} request`);
      for (const [status, response] of Object.entries(operation?.responses ?? {}))
        if (status.startsWith("2")) addBodies(response, `${route} ${status}`);
    }
  return facts;
}

/** Lists required request fields, such as `POST /v1/keys label`. */
export function listRequiredFields(document: OpenApiNode): Set<string> {
  const required = new Set<string>();
  for (const [path, methods] of Object.entries(document?.paths ?? {}))
    for (const [method, operation] of Object.entries(methods ?? {})) {
      const schema = operation?.requestBody?.content?.["application/json"]?.schema;
      const referencedSchema = document?.components?.schemas?.[String(schema?.$ref).split("/").at(-1) ?? ""];
      for (const field of Object.values((referencedSchema ?? schema)?.required ?? {}))
        required.add(`${method.toUpperCase()} ${path} ${field}`);
    }
  return required;
}
