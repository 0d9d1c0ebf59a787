/** Faults, upgrades, and what machines go through: crashes with what was never synced, restarts with what the disk kept. */

import { listed } from '../../../core/list-text.ts';
import { faultKinds } from '../../../engine/faults/registry.ts';
import { KILLED, type NodeObservation, type Observation } from '../../../engine/kernel/observation.ts';
import { nameOf, ofKind, processNames, type RecordedRun } from './recorded-run.ts';
import { formatInstant, type TraceLine } from './trace-line.ts';

export function tellMachines(run: RecordedRun): TraceLine[] {
  /** What was over within the millisecond that is told has no end. */
  const brief = new Set<number>();
  return run.observations.flatMap((observation, place): TraceLine[] => {
    if (observation.kind === 'fault') {
      const { time, id, fault, phase, description, until, nodes } = observation;
      const kind = faultKinds.get(fault);
      const isBrief = until !== undefined && formatInstant(until) === formatInstant(time);
      if (phase === 'start' && (isBrief || kind?.lasting === false)) brief.add(id);
      if (kind?.toldByEffect || (phase === 'end' && brief.has(id))) return [];
      const end = until === undefined || phase === 'end' || brief.has(id) ? '' : `, until ${formatInstant(until)}`;
      const text = phase === 'start' ? `${description}${end}` : `end of ${description}`;
      const node = nodes.length === 1 ? nodes[0] : undefined;
      return [{ time, about: observation, node, subject: 'fault', text, routine: false }];
    }
    if (observation.kind === 'upgrade') {
      const { time, node, before, version } = observation;
      const text =
        node === undefined
          ? `all replicas run ${version}, and it is finalized`
          : `${nameOf(run, node)} runs ${version} from now on, no longer ${before}`;
      return [{ time, about: observation, node, subject: 'machine', text, routine: false }];
    }
    if (observation.kind !== 'node') return [];
    const text = textOf(run, observation, place);
    const { time, node } = observation;
    return text === undefined ? [] : [{ time, about: observation, node, subject: 'machine', text, routine: false }];
  });
}

function textOf(run: RecordedRun, observation: NodeObservation, place: number): string | undefined {
  const { node, change, detail } = observation;
  const name = nameOf(run, node);
  switch (change) {
    case 'crash':
      if (detail === KILLED) return `${name} is killed; all that it has written survives`;
      // A client has no disk.
      if (ofKind(run, 'operation').some((call) => call.node === node)) return `${name} crashes`;
      return `${name} crashes${lossOf(run, neighbours(run, observation, place))}`;
    case 'stop':
      return `${name} stops cleanly; all its data is synced`;
    case 'restart':
      return `${name} restarts${foundBy(neighbours(run, observation, place))}`;
    case 'pause':
      return `${name} pauses`;
    case 'resume':
      return `${name} goes on`;
    case 'halt':
      return `${name} gives up${detail === undefined ? '' : `: ${detail}`}`;
    case 'wipe':
      return `${name} comes back with an empty disk`;
    case 'start':
      return undefined;
  }
}

/** Reports about the same machine at the same instant, on either side of `place`. */
function neighbours({ observations }: RecordedRun, { time, node }: NodeObservation, place: number): Observation[] {
  const near = (from: number, step: number): Observation[] => {
    const found: Observation[] = [];
    for (let i = from; observations[i]?.time === time; i += step) found.push(observations[i]);
    return found;
  };
  return [...near(place - 1, -1), ...near(place + 1, 1)].filter((other) => 'node' in other && other.node === node);
}

/** The most lost records that are listed individually. */
const NAMED = 3;

function lossOf(run: RecordedRun, around: readonly Observation[]): string {
  const loss = around.find((other) => other.kind === 'disk' && other.change === 'lost-unsynced');
  if (loss?.kind !== 'disk' || loss.records === 0) return '; everything it wrote was synced';
  const { records, lost = [] } = loss;
  const { describeRecord } = run;
  if (describeRecord !== undefined && records <= NAMED) {
    const who = processNames(run);
    return `, before this was on its disk: ${listed(lost.map((record) => describeRecord(record, who)))}`;
  }
  return records === 1
    ? '; the last record that it wrote was never synced and is lost'
    : `; the last ${records} records that it wrote were never synced and are lost`;
}

function foundBy(around: readonly Observation[]): string {
  const found = around.find((other) => other.kind === 'protocol' && other.event.type === 'recovered');
  if (found?.kind !== 'protocol' || found.event.type !== 'recovered') return '';
  const { integrity, term, lastIndex } = found.event;
  const damage = integrity === 'clean' ? '' : ` (the disk is ${integrity})`;
  return ` and finds term ${term} and ${lastIndex === 0 ? 'no entries' : `entries up to ${lastIndex}`} on its disk${damage}`;
}
