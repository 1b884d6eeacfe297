import luaparse, { type Expression, type Node, type Statement } from "luaparse";
import { rangeOf } from "./resolve-names.ts";

// A form is a Lua table that lists the fields of a delimited string. Using a form as written has two costs:
// `Form.decode` and `Form.encode` (lib/delimited.lua) loop over its fields, and a script rebuilds the table on every
// run. To avoid both, each form is compiled into a decode function and an encode function that have no loops.

interface Field {
  readonly name: string;
  readonly isNumber: boolean;
}

interface Form {
  readonly separator: string;
  readonly fields: readonly Field[];
}

/** Lua's limit on captures per pattern. */
const MAX_FIELDS = 32;

/**
 * Generates a decode and an encode function for each top-level form, and rewrites direct calls to use them. The linker
 * then drops the form itself. Line numbers are preserved.
 */
export function expandForms(lua: string): string {
  if (!/\bForm\.(decode|encode)\([A-Z]/.test(lua)) return lua;
  let expanded = lua;
  const names: string[] = [];
  // Iterate backward so earlier offsets stay valid.
  for (const node of luaparse.parse(lua, { luaVersion: "5.1", ranges: true }).body.toReversed()) {
    const [name, form] = parseForm(node) ?? [];
    if (!name || !form) continue;
    const [start] = rangeOf(node);
    expanded = `${expanded.slice(0, start)}${decoder(name, form)} ${encoder(name, form)} ${expanded.slice(start)}`;
    names.push(name);
  }
  return expanded.replace(/\bForm\.(decode|encode)\((\w+),/g, (call, operation, name) =>
    names.includes(name) ? `${operation}_${name}(` : call,
  );
}

function decoder(formName: string, { separator, fields }: Form): string {
  const pattern = `^${`([^${separator}]*)${separator}`.repeat(fields.length - 1)}(.*)`;
  const names = fields.map(({ name }) => name);
  const numbers = fields.filter(({ isNumber }) => isNumber).map(({ name }) => name);
  return [
    `local function decode_${formName}(_text)`,
    `local ${names} = string.match(_text, '${pattern}')`,
    `if not ${names[0]} then return nil end`,
    ...numbers.map((name) => `${name} = tonumber(${name}) if not ${name} then return nil end`),
    `return { ${names.map((name) => `${name} = ${name}`)} } end`,
  ].join(" ");
}

function encoder(formName: string, { separator, fields }: Form): string {
  const expressions = fields.map(({ name, isNumber }) =>
    isNumber ? `Form.digits(values.${name})` : `values.${name}`,
  );
  return `local function encode_${formName}(values) return ${expressions.join(` .. '${separator}' .. `)} end`;
}

/** Reads `local NAME = { separator = ' ', fields = { { 'name', tonumber }, … } }`. */
function parseForm(node: Statement): [name: string, form: Form] | undefined {
  if (node.type !== "LocalStatement") return undefined;
  const [separatorNode, fieldsNode] = valuesOf(node.init[0]);
  const separator = textOf(separatorNode);
  const fields = valuesOf(fieldsNode).map((field) => {
    const [name, type] = valuesOf(field);
    return { name: textOf(name) ?? "", isNumber: type?.type === "Identifier" && type.name === "tonumber" };
  });
  // Only allow space and comma, because the separator goes into a Lua pattern unescaped.
  const isForm = (separator === " " || separator === ",") && fields.length > 0 && fields.length <= MAX_FIELDS;
  return isForm && node.variables[0] ? [node.variables[0].name, { separator, fields }] : undefined;
}

function valuesOf(table: Node | undefined): Expression[] {
  return table?.type === "TableConstructorExpression" ? table.fields.map(({ value }) => value) : [];
}

function textOf(node: Node | undefined): string | undefined {
  return node?.type === "StringLiteral" ? node.raw.slice(1, -1) : undefined;
}
