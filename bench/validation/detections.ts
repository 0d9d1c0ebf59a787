/** When a control plane takes machines for silent and for gone that have lost their power one after the other. */
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { buildSimulation } from '../../src/simulation/build-simulation.ts';

export interface Detection {
  /** Seconds from the crash, and from the last heartbeat that arrived, until it is suspected. */
  readonly afterCrash: number;
  readonly afterHeartbeat: number;
  /** Seconds from there until what ran there is wanted there no more. */
  readonly untilGone: number;
}

export interface DetectionPlan {
  /** As the file format has it: `kubernetes`, `{hdfs: {look: 1s}}`. */
  readonly controlPlane: string;
  /** Machines that crash, three in ten of all. */
  readonly crashes: number;
  /** Seconds from one to the next. */
  readonly apart: number;
  /** Seconds to wait after the last. */
  readonly wait: number;
}

const MACHINES_PER_CRASH = 10 / 3;
const FIRST = 30;

export function detections({ controlPlane, crashes, apart, wait }: DetectionPlan, seed: number): Detection[] {
  const times = Array.from({ length: crashes }, (_, crash) => FIRST + crash * apart);
  const text = `
name: Machines die
duration: ${Math.ceil(FIRST + crashes * apart + wait)}s
topology: {nodes: ${Math.ceil(crashes * MACHINES_PER_CRASH)}}
services:
  web: {kind: pool, serviceTime: 10ms}
clients:
  users: {target: web, arrivals: {constant: 1/min}}
controlPlane: ${controlPlane}
faults:
${times.map((time, crash) => `  - {crash: n${crash + 1}, at: ${time.toFixed(6)}s}`).join('\n')}
`;
  const parsed = parseScenario({ name: 'detections', text, sha256: '' }, { force: true });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  const heard = new Map<number, number>();
  const suspected = new Map<number, number>();
  const found: Detection[] = [];
  const { kernel, end } = buildSimulation(parsed.scenario, seed, (trace) => {
    trace.subscribe('message', ({ type, message, fromNode, time }) => {
      if (type === 'deliver' && message.kind === 'control-plane/heartbeat') heard.set(fromNode, time / 1e6);
    });
    trace.subscribe('suspicion', ({ node, change, time }) => {
      const at = time / 1e6;
      if (change === 'suspected') suspected.set(node, at);
      if (change !== 'failed') return;
      const since = suspected.get(node) ?? Number.NaN;
      const [afterCrash, afterHeartbeat] = [since - times[node], since - (heard.get(node) ?? Number.NaN)];
      found.push({ afterCrash, afterHeartbeat, untilGone: at - since });
    });
  });
  kernel.run(end);
  return found;
}
