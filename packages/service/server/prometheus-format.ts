/** The text format of Prometheus, version 0.0.4. */
export const CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

export function formatMetricFamily(
  metric: string,
  type: "counter" | "gauge" | "histogram",
  help: string,
  samples: readonly string[],
): string {
  const lines = [`# HELP ${metric} ${help}`, `# TYPE ${metric} ${type}`, ...samples, ""];
  return samples.length === 0 ? "" : lines.join("\n");
}

export type Labels = Readonly<Record<string, string>>;

/** No escaping needed: tenants use `a-z 0-9 -`, nodes use `A-Z a-z 0-9 _ . : -`, and other values are fixed. */
export function formatSample(metric: string, labels: Labels, value: number): string {
  const labelPairs = Object.entries(labels).map(([label, labelValue]) => `${label}="${labelValue}"`);
  return `${metric}{${labelPairs.join(",")}} ${value}`;
}
