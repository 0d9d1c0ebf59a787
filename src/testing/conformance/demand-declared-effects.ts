/** Compares the `effects` of a fault with a run. It sees processes, cut links and erased disks, and not slowdowns, clocks or data. */
import { constantSpec } from '../../core/distributions/distribution.ts';
import type { ParameterValues } from '../../core/parameters.ts';
import { SECOND } from '../../core/time.ts';
import { checkEffects, effectsOf } from '../../engine/faults/declared-effects.ts';
import type { FaultKind } from '../../engine/faults/fault-kind.ts';
import type { NodeObservation } from '../../engine/kernel/observation.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { buildChecked } from '../../simulation/run/build-run.ts';
import { effectOf } from '../../simulation/shortcuts/fault-schedule/fault-effect.ts';
import { demand } from './run-conformance-tests.ts';

const START = SECOND;
const LENGTH = 10 * SECOND;

const PROCESS_EFFECTS: Partial<Record<NodeObservation['change'], string>> = {
  crash: 'killed',
  stop: 'stopped',
  pause: 'paused',
  restart: 'restarted',
  resume: 'restarted',
};

/** Each group of the fault is one of the first nodes of `scenario`. The cluster is inspected just before the fault ends. */
export function demandDeclaredEffects(kind: FaultKind, parameters: ParameterValues, scenario: Scenario): void {
  const effects = effectsOf(kind, parameters);
  if (effects === undefined) return;
  checkEffects(kind, effects);
  const { topology } = scenario;
  const victims = topology.nodes.slice(0, kind.groups.min);
  const fault = {
    name: kind.name,
    kind: kind.name,
    targets: victims.map(({ name }) => name),
    schedule: { type: 'at', times: [START] } as const,
    length: constantSpec(LENGTH),
    parameters,
  };
  const changes: NodeObservation['change'][] = [];
  const { simulation } = buildChecked({ ...scenario, faults: [fault] }, 1, (trace) =>
    trace.subscribe('node', ({ change }) => changes.push(change)),
  );
  const { kernel, cluster } = simulation;
  kernel.run(START + LENGTH - 1);

  const declared = `it declares the effects ${JSON.stringify(effects)}`;
  const processes = changes.flatMap((change) => PROCESS_EFFECTS[change] ?? []).at(-1);
  demand(
    effects.processes === 'restarted' || effects.processes === processes,
    `${declared}, but the processes were ${processes ?? 'unaffected'}`,
  );
  const { cuts } = effectOf(
    { kind, parameters },
    victims.map(({ id }) => [id]),
    topology,
  );
  for (const a of topology.nodes) {
    for (const b of topology.nodes.slice(a.id + 1)) {
      const isCut = cluster.isCutOff(a.id, b.id) || cluster.isCutOff(b.id, a.id);
      demand(
        effects.links === 'impaired' || isCut === (cuts?.(a.id, b.id) ?? false),
        `${declared}, but the link between ${a.name} and ${b.name} was ${isCut ? '' : 'not '}cut`,
      );
    }
  }
  // A blank disk is observed when its node restarts.
  kernel.run(START + LENGTH + SECOND);
  const isErased = changes.includes('wipe');
  demand(isErased === (effects.disk === 'erased'), `${declared}, but the disk was ${isErased ? '' : 'not '}erased`);
}
