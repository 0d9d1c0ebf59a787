/** What the probes saw from each zone, for the timeline. A zone is shown as down while any shard is. */
import { getOrCreate } from '../../core/get-or-create.ts';
import { placeName } from './by-time.ts';
import type { ProbePlace, ProbeRun } from './probe-log.ts';

export function runsByZone(places: readonly ProbePlace[]): Map<string, readonly ProbeRun[]> {
  const byZone = new Map<string, ProbePlace[]>();
  for (const place of places) getOrCreate(byZone, placeName(place, places), (): ProbePlace[] => []).push(place);
  return new Map([...byZone].map(([zone, shards]) => [zone, shards.length === 1 ? shards[0].runs : overlay(shards)]));
}

function overlay(shards: readonly ProbePlace[]): ProbeRun[] {
  const [{ runs }] = shards;
  const failures = shards.flatMap((shard) => shard.runs.filter(({ outcome }) => outcome !== 'ok'));
  const result: ProbeRun[] = [];
  let covered = runs[0].start;
  const extend = (outcome: ProbeRun['outcome'], end: number): void => {
    if (end <= covered) return;
    const start = result.at(-1)?.outcome === outcome ? (result.pop() as ProbeRun).start : covered;
    result.push({ outcome, start, end });
    covered = end;
  };
  for (const { outcome, start, end } of failures.sort((a, b) => a.start - b.start)) {
    extend('ok', start);
    extend(outcome, end);
  }
  extend('ok', runs[runs.length - 1].end);
  return result;
}
