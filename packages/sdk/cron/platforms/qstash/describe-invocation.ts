import {
  EXTRA_RUN_HEADER,
  findPublicUrl,
  formatCurl,
  headerArgument,
  readExtraRunHeader,
} from "../curl-command.ts";
import { type ExtraRun, logRejection, parseExtraRun } from "../extra-run.ts";
import { type DescribeResend, describeOlderRun } from "../failed-run-advice.ts";

const MESSAGE_ID_HEADER = "upstash-message-id";

interface Invocation {
  readonly occurrence: string;
  readonly extraRun?: ExtraRun;
  readonly describeResend: DescribeResend;
}

/**
 * @param urlOption - The `url` option.
 * @throws HoldfastError `invalid-argument` unless the request has a message ID or names an extra run.
 */
export function describeInvocation(
  request: Request,
  job: string,
  urlOption: string | undefined,
  secrets: readonly string[],
): Invocation {
  const { method, headers } = request;
  const contentType = headers.get("content-type");
  const bodyArguments = [
    ...(contentType ? [headerArgument("content-type", contentType)] : []),
    "--data-binary @body",
  ];
  const formatCommand = (runHeader: string) => {
    const url = /^https?:\/\/[\w.-]+(:\d{1,4})?\//.test(urlOption ?? "")
      ? `${urlOption}`
      : findPublicUrl(request);
    const hasBody = method !== "GET" && method !== "HEAD";
    const command = formatCurl({ url, method, headers }, secrets, [
      runHeader,
      ...(hasBody ? bodyArguments : []),
    ]);
    return `${hasBody ? ', with the body in a file named "body"' : ""}:${command}`;
  };

  const messageId = headers.get(MESSAGE_ID_HEADER);
  if (messageId)
    return {
      occurrence: messageId,
      describeResend: (task) =>
        `let QStash retry it, or send its message again${formatCommand(headerArgument(MESSAGE_ID_HEADER, messageId))}` +
        // With `oncePer`, the run is named by its due time.
        (task.occurrence === messageId ? "" : `\n${describeOlderRun(task)}`),
    };

  const commands = {
    // The shell requires the variable, because a placeholder that's sent unchanged would be a new message.
    finishScheduledRun: `send its message again${formatCommand(`-H "${MESSAGE_ID_HEADER}: \${MESSAGE_ID:?}"`)}`,
    startExtraRun: `name an extra run${formatCommand(headerArgument(EXTRA_RUN_HEADER, "<name>"))}`,
  };
  const name = readExtraRunHeader(headers);
  if (name === undefined)
    throw logRejection(job, "the request has no message ID and doesn't name an extra run.", commands);
  const extraRun = parseExtraRun(job, name, commands);
  return {
    occurrence: extraRun.occurrence,
    extraRun,
    describeResend: () =>
      `send its name again${formatCommand(headerArgument(EXTRA_RUN_HEADER, extraRun.name))}`,
  };
}
