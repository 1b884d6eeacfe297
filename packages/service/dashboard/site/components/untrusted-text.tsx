import { displayNameFromMetadata } from "../../../protocol/shared-types.ts";
import { escapeInvisible, splitAtInvisible } from "./formatters.ts";

/** Renders untrusted text so it can't inject markup, change the surrounding text direction, or hide characters. */

export function SafeText({ value, title }: { value: string; title?: boolean }) {
  return (
    <bdi class="text" title={title === false ? undefined : escapeInvisible(value)}>
      {splitAtInvisible(value).map((part, index) =>
        index % 2 === 0 ? (
          part
        ) : (
          <span class="shapeless" key={index}>
            {part}
          </span>
        ),
      )}
    </bdi>
  );
}

export function MetadataBlock({ value }: { value: unknown }) {
  const text = typeof value === "string" ? value : JSON.stringify(value, null, 2);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: scrollable content must be reachable by keyboard.
    <pre class="metadata" tabIndex={0}>
      {text.split("\n").map((line, index) => (
        <span key={index}>
          {index > 0 && "\n"}
          {/^ */.exec(line)?.[0]}
          <SafeText value={line.trimStart()} title={false} />
        </span>
      ))}
    </pre>
  );
}

/**
 * Displays an error with trailing whitespace removed. That whitespace matters in names and values, but not in errors.
 */
export function ErrorText({ error }: { error: string }) {
  const lines = error.trimEnd().split("\n");
  return <MetadataBlock value={lines.map((line) => line.trimEnd()).join("\n")} />;
}

const MAX_INLINE_LENGTH = 90;

export function MetadataLine({ value }: { value: unknown }) {
  const line = typeof value === "string" ? value : JSON.stringify(value);
  if (line.length <= MAX_INLINE_LENGTH && !line.includes("\n")) return <MetadataBlock value={line} />;
  return (
    <details class="metadata-line">
      <summary>
        <SafeText value={line.slice(0, 2 * MAX_INLINE_LENGTH)} title={false} />
      </summary>
      <MetadataBlock value={value} />
    </details>
  );
}

interface HolderLabelProps {
  readonly hash: string;
  readonly metadata?: unknown;
  readonly actor?: string | undefined;
}

export function HolderLabel({ hash, metadata, actor }: HolderLabelProps) {
  const displayNames = [...new Set([displayNameFromMetadata(metadata), actor])].filter(
    (name) => name !== undefined,
  );
  return (
    <span class="holder">
      {displayNames.map((name, index) => (
        <span class={index === 0 ? "called" : "muted"} key={name}>
          <SafeText value={name} />{" "}
        </span>
      ))}
      <code class="who" title={`Attempt hash (SHA-1): ${hash}`}>
        {hash.slice(0, 8)}
      </code>
    </span>
  );
}
