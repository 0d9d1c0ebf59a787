/** Finds the failed probes during which a machine of the service had no free core, for example because batch tasks held them all. */
import { firstIndex } from '../../core/first-index.ts';
import { getOrCreate } from '../../core/get-or-create.ts';
import type { Micros } from '../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { Trace } from '../../kernel/trace.ts';
import type { Piece } from './attribute-outage.ts';
import type { Cause } from './causes.ts';

export interface ServiceMachines {
  readonly name: string;
  readonly voters: readonly NodeId[];
}

/** Returns when such probes failed, by service and ascending. Machines are examined only when a probe fails, so a healthy run pays nothing. */
export function watchCpuShortages(
  trace: Trace,
  services: readonly ServiceMachines[],
  isSaturated: (node: NodeId) => boolean,
): (service: string) => readonly Micros[] {
  const shortages = new Map<string, Micros[]>();
  trace.subscribe('operation', ({ type, probe, service, time }) => {
    if (!probe || type === 'ok' || type === 'invoke') return;
    const machines = services.find(({ name }) => name === service)?.voters;
    if (machines?.some(isSaturated)) getOrCreate(shortages, service, () => []).push(time);
  });
  return (service) => shortages.get(service) ?? [];
}

/** What a lack of CPU time looks like to the other observers. */
const SYMPTOMS: ReadonlySet<Cause> = new Set<Cause>(['unknown', 'election', 'split vote']);

/** Charges `piece` to overload if no fault explains it and there was a shortage within `grace` of it. */
export function blameCpuShortage(piece: Piece, shortages: readonly Micros[], grace: Micros): Piece {
  if (!SYMPTOMS.has(piece.cause) || piece.episode?.trigger !== undefined) return piece;
  const next = shortages[firstIndex(shortages, (time) => time >= piece.start - grace)];
  return next !== undefined && next <= piece.end + grace ? { ...piece, cause: 'overload' } : piece;
}
