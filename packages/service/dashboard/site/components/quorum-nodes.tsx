import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import type { InspectionBody, NodesBody } from "../../../protocol/index.ts";
import { useQuery } from "../state/poller.ts";
import type { Session } from "../state/session.ts";
import { formatAge, formatDuration } from "./formatters.ts";
import { type IconSpec, StatusLabel } from "./status-icons.tsx";
import { FencingToken } from "./time-and-lock-labels.tsx";
import { ErrorNotice, Table } from "./ui-primitives.tsx";
import { HolderLabel } from "./untrusted-text.tsx";

type QuorumNode = NodesBody["nodes"][number];
type NodeVoteList = NonNullable<InspectionBody["nodes"]>;

const POLL_OPTIONS = { pollIntervalMs: 30_000, minIntervalMs: 5000 };

export function QuorumNodesPanel({ session }: { session: Session }) {
  const nodesQuery = useQuery<NodesBody>(session, "/v1/nodes", {}, POLL_OPTIONS);
  const nodes = nodesQuery.data.value?.nodes;
  const hasNoNodes = nodes?.length === 0;
  useEffect(() => {
    if (hasNoNodes) nodesQuery.stop();
  }, [hasNoNodes, nodesQuery]);
  if (nodes === undefined) return <ErrorNotice error={nodesQuery.error.value} />;
  if (hasNoNodes) return null;
  return (
    <section class="card" aria-labelledby="nodes">
      <h2 id="nodes">Nodes</h2>
      <ErrorNotice error={nodesQuery.error.value} />
      <Table caption="Lock database nodes" columns={["Node", "State", ["Latency", "number"]]}>
        {nodes.map((node) => (
          <tr key={node.node}>
            <NodeStatusCells {...node} />
            <td class="number">{formatDuration(node.latencyMs)}</td>
          </tr>
        ))}
      </Table>
    </section>
  );
}

export function NodeVotes({ nodes }: { nodes: NodeVoteList }) {
  return (
    <section class="card" aria-labelledby="votes">
      <h2 id="votes">Nodes</h2>
      <Table
        caption="Each node's view of this lock"
        columns={["Node", "State", "Voted for", ["Last fencing token", "wide"], ["Latency", "number wide"]]}
      >
        {nodes.map((node) => (
          <tr key={node.node}>
            <NodeStatusCells {...node} />
            <td>
              <NodeValueOrPlaceholder of={node} none="no one">
                {node.holder !== undefined && <HolderLabel hash={node.holder} />}
              </NodeValueOrPlaceholder>
            </td>
            <td class="wide">
              <NodeValueOrPlaceholder of={node} none="none">
                {node.fence > 0 && <FencingToken value={node.fence} />}
              </NodeValueOrPlaceholder>
            </td>
            <td class="number wide">{formatDuration(node.latencyMs)}</td>
          </tr>
        ))}
      </Table>
    </section>
  );
}

const STATE_LABELS: Readonly<Record<QuorumNode["state"], readonly [text: string, icon: IconSpec]>> = {
  voting: ["voting", ["square", "accent"]],
  barred: ["not voting", ["ring", "second"]],
  silent: ["no response", ["cross", "bad"]],
  refused: ["error", ["diamond", "warn"]],
};

function NodeStatusCells({ node, state, barredForMs }: QuorumNode) {
  const [text, icon] = STATE_LABELS[state];
  return (
    <>
      <th scope="row">{node}</th>
      <td>
        <StatusLabel mark={icon} text={text} />
        {state === "barred" && (
          <span class="block muted small">
            {barredForMs > 0
              ? `starts voting in ${formatAge(barredForMs)}`
              : "starts voting on the next request"}
          </span>
        )}
      </td>
    </>
  );
}

function NodeValueOrPlaceholder({
  of: { state },
  none,
  children,
}: {
  of: QuorumNode;
  none: string;
  children: JSX.Element | false;
}) {
  if (state === "silent" || state === "refused") return <span class="muted">–</span>;
  return children || <span class="muted">{none}</span>;
}
