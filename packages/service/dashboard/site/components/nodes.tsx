import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import type { InspectionBody, NodesBody } from "../../../protocol/index.ts";
import { useAnswer } from "../state/refresher.ts";
import type { Session } from "../state/session.ts";
import { age, duration } from "./format.ts";
import { type MarkOf, State } from "./status-icons.tsx";
import { Who } from "./text.tsx";
import { Fence } from "./values.tsx";
import { Table, Trouble } from "./view.tsx";

type Node = NodesBody["nodes"][number];
type Votes = NonNullable<InspectionBody["nodes"]>;

const PACE = { everyMs: 30_000, gapMs: 5000 };

export function Nodes({ session }: { session: Session }) {
  const refresher = useAnswer<NodesBody>(session, "/v1/nodes", {}, PACE);
  const nodes = refresher.data.value?.nodes;
  const none = nodes?.length === 0;
  useEffect(() => {
    if (none) refresher.stop();
  }, [none, refresher]);
  if (nodes === undefined) return <Trouble error={refresher.error.value} />;
  if (none) return null;
  return (
    <section class="card" aria-labelledby="nodes">
      <h2 id="nodes">Nodes</h2>
      <Trouble error={refresher.error.value} />
      <Table caption="Lock database nodes" columns={["Node", "State", ["Latency", "number"]]}>
        {nodes.map((node) => (
          <tr key={node.node}>
            <Common {...node} />
            <td class="number">{duration(node.latencyMs)}</td>
          </tr>
        ))}
      </Table>
    </section>
  );
}

export function NodeVotes({ nodes }: { nodes: Votes }) {
  return (
    <section class="card" aria-labelledby="votes">
      <h2 id="votes">Nodes</h2>
      <Table
        caption="Each node's view of this lock"
        columns={["Node", "State", "Voted for", ["Last fencing token", "wide"], ["Latency", "number wide"]]}
      >
        {nodes.map((node) => (
          <tr key={node.node}>
            <Common {...node} />
            <td>
              <Known of={node} none="no one">
                {node.holder !== undefined && <Who hash={node.holder} />}
              </Known>
            </td>
            <td class="wide">
              <Known of={node} none="none">
                {node.fence > 0 && <Fence value={node.fence} />}
              </Known>
            </td>
            <td class="number wide">{duration(node.latencyMs)}</td>
          </tr>
        ))}
      </Table>
    </section>
  );
}

const STATES: Readonly<Record<Node["state"], readonly [text: string, mark: MarkOf]>> = {
  voting: ["voting", ["square", "accent"]],
  barred: ["not voting", ["ring", "second"]],
  silent: ["no response", ["cross", "bad"]],
  refused: ["error", ["diamond", "warn"]],
};

function Common({ node, state, barredForMs }: Node) {
  const [text, mark] = STATES[state];
  return (
    <>
      <th scope="row">{node}</th>
      <td>
        <State mark={mark} text={text} />
        {state === "barred" && (
          <span class="block muted small">
            {barredForMs > 0 ? `starts voting in ${age(barredForMs)}` : "starts voting on the next request"}
          </span>
        )}
      </td>
    </>
  );
}

function Known({ of: { state }, none, children }: { of: Node; none: string; children: JSX.Element | false }) {
  if (state === "silent" || state === "refused") return <span class="muted">–</span>;
  return children || <span class="muted">{none}</span>;
}
