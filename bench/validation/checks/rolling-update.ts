/**
 * Rolling updates: what Kubernetes' controller decides, integer exact, and how long one takes. With r until a server is ready, s
 * servers in addition and u missing, n servers take r · ⌈n / (s + u)⌉.
 */

import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { newServers, scaleInProportion } from '../../../src/service-kinds/pool/releases/rolling-update.ts';
import { buildSimulation } from '../../../src/simulation/build-simulation.ts';
import type { Check } from '../check.ts';
import { newPodCases, scalingCases } from '../deployment-cases.ts';

const decides: Check = {
  name: 'releases/kubernetes',
  title: "Kubernetes' rolling updates",
  source: 'kubernetes/kubernetes, rolling_test.go and sync_test.go of its deployment controller',
  exercised: 'how many new servers may be started, and the size of each version when a pool is scaled during a release',
  nullModel: 'no case matches',
  figures: [
    {
      quantity: `cases in which all sizes match, of ${newPodCases.length + scalingCases.length}`,
      expected: newPodCases.length + scalingCases.length,
      nullValue: 0,
      tolerance: { kind: 'absolute', by: 0 },
    },
  ],
  trials: { full: 1, short: 1 },
  simulate() {
    const started = newPodCases.filter(
      ({ surge, old, current, expected }) => newServers(10, { old, current }, surge) === (expected ?? current),
    );
    const scaled = scalingCases.filter(
      ({ sizes, from, to, expected }) => scaleInProportion(sizes, from, to).join() === expected.join(),
    );
    return [{ value: started.length + scaled.length }];
  },
};

const READY_AFTER = 20;
const SIZES = [2, 4, 10, 25];

/** Seconds from the beginning of a release to its end, with the defaults of Kubernetes. */
function durationOf(servers: number): number {
  const text = `{name: release, duration: 10min, topology: {nodes: ${servers}, node: {cores: 1}}, services: {web: {kind: pool,
    serviceTime: 10ms, startUp: {readiness: ${READY_AFTER}s}, releases: [{at: 1min}]}}}`;
  const parsed = parseScenario({ name: 'release', text, sha256: '' });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('; '));
  const { kernel, trace, end } = buildSimulation(parsed.scenario, 1);
  const times: number[] = [];
  trace.subscribe('release', ({ time }) => void times.push(time / 1e6));
  kernel.run(end);
  return times[1] - times[0];
}

const lasts: Check = {
  name: 'releases/duration',
  title: 'How long a rolling update takes',
  source: 'r · ⌈n / (surge + unavailable)⌉',
  exercised: 'whole simulator: pools of four sizes whose servers are ready 20 s after their start',
  nullModel: 'all servers are replaced at once',
  figures: SIZES.map((servers) => {
    // Kubernetes rounds a surge of 25 % up, and 25 % unavailable down.
    const [surge, unavailable] = [Math.ceil(servers / 4), Math.floor(servers / 4)];
    return {
      quantity: `${servers} servers, s`,
      expected: READY_AFTER * Math.ceil(servers / (surge + unavailable)),
      nullValue: READY_AFTER,
      tolerance: { kind: 'absolute', by: 0.01 },
    };
  }),
  trials: { full: 1, short: 1 },
  simulate: () => SIZES.map((servers) => ({ value: durationOf(servers) })),
};

export const rollingUpdates: readonly Check[] = [decides, lasts];
