/** Faults of every registered kind. A kind with required parameters needs an entry in `PARAMETERS`. */

import type { FaultKind } from '../../../src/engine/faults/fault-kind.ts';
import { traitsOf } from '../../../src/engine/faults/fault-traits.ts';
import { faultKinds } from '../../../src/engine/faults/registry.ts';
import { addConfigChange } from './backups.ts';
import { type Draw, drawSwitches, type Mapping } from './draw.ts';
import { usedDomains } from './machines.ts';
import type { Service, System } from './system.ts';

/** Every fault within the fault model has healed by this second of the run. */
export const HEALED_BY_SECONDS = 70;
const LATEST_START_SECONDS = 40;

const PARAMETERS: Readonly<Record<string, (draw: Draw) => Mapping>> = {
  'slow-cpu': (draw) => ({ factor: draw.pick([10, 1000]) }),
  overload: (draw) => ({ share: draw.pick(['80%', '99%']) }),
  'slow-disk': (draw) => ({ factor: draw.pick([1, 1000]), stall: draw.pick(['500ms', '5s']) }),
  'clock-skew': (draw) => ({ by: draw.pick(['500ms', '-20s', '20s']) }),
  'clock-jump': (draw) => ({ by: draw.pick(['-2s', '20s']) }),
  'clock-rush': (draw) => ({ by: draw.pick(['500ms', '20s']) }),
  'link-loss': (draw) => ({ share: draw.pick(['5%', '50%']) }),
  duplicate: () => ({ share: '30%' }),
  reorder: () => ({ share: '30%' }),
  delay: (draw) => ({ by: draw.pick(['50ms', '3s', { exponential: '1s' }]) }),
  bandwidth: (draw) => ({ rate: draw.pick(['1KiB/s', '20KiB/s']) }),
  tamper: (draw) => ({ action: draw.pick(['drop', 'hold', 'duplicate']), by: '2s', count: draw.pick([1, 20]) }),
  trigger: (draw) => ({
    on: draw.pick(['leader', 'send', 'receive']),
    with: draw.pick(['crash', 'pause', 'isolate', 'partition', 'mute', 'deafen']),
    lasts: draw.pick(['200ms', '5s']),
    count: draw.pick([1, 3]),
  }),
  'delete-data': (draw) => ({ share: draw.pick(['20%', '100%']), detect: draw.seconds(0, 20) }),
  'corrupt-data': (draw) => ({ detect: draw.seconds(0, 20) }),
  'bad-release': () => ({ gap: '2s', restart: '2s' }),
  'rolling-restart': () => ({ down: '2s', gap: '3s' }),
};

/**
 * No protocol tolerates the loss of durable data, and leases do not tolerate a clock that leaps. `heal` is no fault by itself.
 * Damage that a backup repairs is no matter for the protocol. `security.ts` adds message attacks where traffic is authenticated.
 * Any number of the other faults may overlap: safety must hold, and liveness is required after all of them have healed.
 */
export const isWithinModel = ({ name, losesData, needsBackup, attacksMessages, targets }: FaultKind): boolean =>
  attacksMessages !== true &&
  (losesData !== true || needsBackup === true) &&
  name !== 'clock-rush' &&
  targets !== 'none';

export function drawTolerableFaults(draw: Draw, system: System): Mapping[] {
  const kinds = [...faultKinds.values()].filter(isWithinModel);
  if (draw.chance(0.1)) addConfigChange(draw, system, true);
  return draw.list(1, 4, () => {
    // Restarts and partitions find the most, so half of the faults are of these kinds.
    const kind = draw.chance(0.5) ? kindNamed(draw.pick(['crash', 'crash', 'stop', 'partition'])) : draw.pick(kinds);
    const length = kind.lasting ? draw.pick(['200ms', '2s', '8s', '20s', '30s']) : undefined;
    const starts = new Set(draw.list(1, 2, () => draw.seconds(1, LATEST_START_SECONDS)));
    return { ...drawInjection(draw, system, kind), at: [...starts], for: length };
  });
}

/** Also faults outside the fault model, faults that never heal, and random schedules. */
export function drawAnyFaults(draw: Draw, system: System): Mapping[] {
  return draw.list(0, 5, (i) => {
    const kind = draw.pick(faultKinds.values());
    if (kind.targets === 'none') return { [kind.name]: 'all', at: draw.seconds(1, 100) };
    const length = kind.lasting ? draw.pick(['1ms', '5s', { exponential: '20s' }]) : undefined;
    const timings: Mapping[] = [
      { at: draw.seconds(0, 100), for: length },
      { at: draw.seconds(0, 100) },
      { every: { exponential: '40s' }, for: length },
      { name: `window${i}`, every: '15s', from: '10s', to: '90s', limit: 3, for: length },
    ];
    if (kind.lasting) timings.push({ at: draw.seconds(0, 50), until: '60s' });
    if (kind.lasting && kind.targets === 'nodes') {
      const burst = draw.maybe(0.3, () => ({ share: '50%', within: 'zone', spread: '10s' }));
      const service = draw.pick(system.services).name;
      const recurring = {
        [kind.name]: `each node of ${service}`,
        mtbf: { exponential: '2min' },
        repair: length,
        burst,
      };
      timings.push(recurring, { ...recurring, repair: { exponential: '30s' }, repairConcurrency: draw.integer(1, 2) });
    }
    return { ...drawInjection(draw, system, kind), ...draw.pick(timings) };
  });
}

/** A fault of any kind that is injected once, and may never heal. */
export function drawOneFault(draw: Draw, system: System): Mapping {
  const kinds = [...faultKinds.values()].filter(({ targets }) => targets !== 'none');
  const kind = draw.chance(0.4) ? kindNamed(draw.pick(['crash', 'pause', 'partition', 'outage'])) : draw.pick(kinds);
  const length = kind.lasting ? draw.pick(['2s', '8s', '30s', '60s', undefined]) : undefined;
  return { ...drawInjection(draw, system, kind), at: draw.seconds(1, LATEST_START_SECONDS), for: length };
}

/** Long faults with idle time between them, some of which are idle themselves. */
export function drawSparseFaults(draw: Draw, system: System): Mapping[] {
  return draw.list(0, 2, (i) => {
    const kind = kindNamed(
      draw.pick(['crash', 'crash', 'crash', 'stop', 'pause', 'partition', 'outage', 'slow-disk', 'delete-data']),
    );
    const seconds = traitsOf(kind).inert ? draw.seconds(30, 240) : draw.seconds(2, 20);
    const length = kind.lasting ? seconds : undefined;
    return { ...drawInjection(draw, system, kind), at: draw.seconds(60 + 240 * i, 240 + 240 * i), for: length };
  });
}

const kindNamed = (name: string): FaultKind => faultKinds.get(name) as FaultKind;

/** The kind with its target and its parameters. */
export function drawInjection(draw: Draw, system: System, kind: FaultKind): Mapping {
  const service = draw.pick(system.services);
  return {
    [kind.name]: drawTargets(draw, system, service, kind),
    ...drawSwitches(draw, kind.parameters),
    ...PARAMETERS[kind.name]?.(draw),
  };
}

function drawTargets(draw: Draw, system: System, { name, nodes, hasLeader }: Service, kind: FaultKind): unknown {
  const { zone, rack } = draw.pick(usedDomains(system.machines));
  const domain = rack === undefined ? `zone ${zone}` : `rack ${zone}/${rack}`;
  if (kind.name === 'outage') return domain;
  if (['majorities-ring', 'rolling-restart', 'bad-release'].includes(kind.name)) return `nodes of ${name}`;
  const node = draw.pick(nodes);
  if (kind.name === 'bridge') return node;
  const targets = [node, node, domain, `nodes of ${name}`, `a random node of ${name}`];
  if (hasLeader) targets.push(`leader of ${name}`, `leader of ${name}`, `a follower of ${name}`);
  if (system.file.repair !== undefined) targets.push('control-plane');
  const target = draw.pick(targets);
  if (kind.groups.max < 2) return target;
  const other = draw.pick(system.services.flatMap((service) => service.nodes));
  return target === node && other !== node ? [node, other] : kind.groups.min < 2 ? target : [target, 'rest'];
}

/** Two or three named faults that are injected once each, and often overlap. */
export const drawSeveralFaults = (draw: Draw, system: System): Mapping[] =>
  draw.list(2, 3, (i) => ({ ...drawOneFault(draw, system), name: `fault${i}` }));
