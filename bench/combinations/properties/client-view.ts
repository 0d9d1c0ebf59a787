/** The metrics of a service agree with what its clients saw. Only simulated requests are seen, so most checks are inequalities. */
import { SECOND } from '../../../src/core/time.ts';
import { faultKinds } from '../../../src/engine/faults/registry.ts';
import type { OperationObservation } from '../../../src/engine/kernel/observation.ts';
import { backupFamily, type RunBackups } from '../../../src/engine/measure/backups/backup-metrics.ts';
import { sectionOf } from '../../../src/engine/measure/metric-family.ts';
import { nodesOf } from '../../../src/engine/service-runtime/registry.ts';
import type { PoolSpec } from '../../../src/service-kinds/pool/pool.ts';
import type { Outcome } from '../simulate.ts';
import { type Finding, unless } from './finding.ts';

export const AGREES = 'the metrics of a service agree with what its clients saw';

const ROUNDING = 1e-6;
/** The standard deviations by which a count of random choices may fall short. */
const DEVIATIONS = 5;

interface ServiceView extends Outcome {
  readonly name: string;
  /** The requests of its own clients that began and ended in the measured period, and those of them that were answered. */
  readonly requests: readonly OperationObservation[];
  readonly answered: readonly OperationObservation[];
}

export function agreesWithClients(outcome: Outcome): Finding[] {
  const { scenario, data } = outcome;
  return scenario.services.flatMap(({ name }) => {
    const requests = data.requests.filter(
      ({ service, invokedAt, time }) => service === name && invokedAt >= 0 && time < scenario.duration,
    );
    const view = { ...outcome, name, requests, answered: requests.filter(({ type }) => type === 'ok') };
    return [served, lostWrites, staleReads, files, cache, restores].flatMap((check) => check(view));
  });
}

const isShortened = ({ run }: Outcome): boolean =>
  run.skippedSeconds > 0 || (run.fastForward?.extrapolatedSeconds ?? 0) > 0;

const backupsOf = ({ run, name }: ServiceView): RunBackups | undefined =>
  (sectionOf(run, backupFamily) as Record<string, RunBackups> | undefined)?.[name];

/** The nodes of a store have served every request that was answered. */
function served({ name, scenario, run, metrics, answered }: ServiceView): Finding[] {
  // The load leaves out the nodes that have left the store.
  const nodes = scenario.services.filter((spec) => spec.name === name).flatMap(nodesOf);
  if (!metrics.has(`stores.${name}.lostWrites`) || run.load[name]?.length !== nodes.length) return [];
  const count = run.load[name].reduce((sum, { requests }) => sum + requests, 0);
  return unless(
    count >= answered.length - ROUNDING,
    AGREES,
    () => `${name} served ${count} requests and answered ${answered.length}`,
  );
}

/** Only an acknowledged write can be lost, and consensus loses none without a fault of the disks or unauthenticated false messages. */
function lostWrites(view: ServiceView): Finding[] {
  const { name, metrics, data } = view;
  const lost = metrics.get(`stores.${name}.lostWrites`) ?? 0;
  const isAttacked =
    view.scenario.security === undefined && data.faults.some(({ fault }) => faultKinds.get(fault)?.attacksMessages);
  const mayLose =
    metrics.has(`stores.${name}.singleCopySeconds`) || data.faults.some(({ losesData }) => losesData) || isAttacked;
  const most = !mayLose ? 0 : isShortened(view) ? Infinity : (data.writeTimes.get(name)?.length ?? 0);
  return unless(lost <= most, AGREES, () => `${name} lost ${lost} writes, and could lose ${most}`);
}

/** A read that finds nothing after an acknowledged write of its key is stale, unless the key stands for a restored value. */
function staleReads({ name, metrics, data, answered }: ServiceView): Finding[] {
  if (metrics.get(`stores.${name}.staleReads`) !== 0 || metrics.get(`backups.${name}.restores`)) return [];
  const deletes = data.requests.some(({ service, f }) => service === name && f === 'delete');
  const writtenAt = new Map<string, number>();
  const stale = answered.find(({ f, key, value, time, invokedAt }) => {
    if (f === 'write' && !writtenAt.has(key)) writtenAt.set(key, time);
    return f === 'read' && value === null && (writtenAt.get(key) ?? Infinity) < invokedAt;
  });
  return unless(
    deletes || stale === undefined,
    AGREES,
    () => `${name} has no stale reads, but one missed ${stale?.key}`,
  );
}

/** A file system is not available for its clients' error replies, nor during a restore that stops it. */
function files(view: ServiceView): Finding[] {
  const { name, scenario, metrics, requests } = view;
  const hasOtherErrors = scenario.configChanges !== undefined || scenario.security !== undefined;
  const errors = hasOtherErrors ? 0 : requests.filter(({ reason }) => reason === 'failed').length;
  const closed = closedTimes(view).reduce((sum, [from, to]) => sum + to - from, 0) / scenario.duration;
  return ['readAvailability', 'writeAvailability'].flatMap((metric) => {
    const value = metrics.get(`files.${name}.${metric}`);
    const agrees = value === undefined || (value <= 1 - closed + ROUNDING && (errors === 0 || value < 1));
    return unless(
      agrees,
      AGREES,
      () => `${name} has the ${metric} ${value}, with ${errors} errors and ${closed} of the time in restores`,
    );
  });
}

/** Without faults, every answered request has reached a cache. A local cache sees the share of them that call its origin. */
function cache(view: ServiceView): Finding[] {
  const { name, scenario, run, answered } = view;
  const counts = (run as { caches?: Record<string, { counts: Record<string, number> }> }).caches?.[name]?.counts;
  if (counts === undefined || scenario.faults.length > 0 || isShortened(view)) return [];
  const { reads, writes } = counts;
  const spec = scenario.services.find((each) => each.name === name) as PoolSpec;
  const calls = spec.calls.filter(({ target, isFallback }) => target === spec.cache?.origin && isFallback !== true);
  const shareOf = (endpoint?: string): number =>
    Math.max(0, ...calls.map(({ onEndpoint = endpoint, share }) => (onEndpoint === endpoint ? share : 0)));
  const callsOrigin = spec.calls.some(({ target }) => target === spec.cache?.origin);
  // Each client has its own mix of endpoints, so the endpoint that calls least gives the bound.
  const share = callsOrigin ? Math.min(...(spec.endpoints?.map(({ name }) => shareOf(name)) ?? [shareOf()])) : 1;
  const deviation = Math.sqrt(answered.length * share * (1 - share));
  return unless(
    reads + writes >= answered.length * share - DEVIATIONS * deviation,
    AGREES,
    () => `${name} counts ${reads + writes} requests and answered ${answered.length}`,
  );
}

/** The times of the restores that replace the whole store. One for the data of some lost disks does not. */
function closedTimes(view: ServiceView): (readonly [from: number, to: number])[] {
  const { name, scenario, data } = view;
  if (scenario.backups?.find(({ service }) => service === name)?.restore.online !== false) return [];
  const losses = data.faults.filter(({ fault }) => fault === 'wipe' || fault === 'bit-rot');
  if (losses.some(({ time }) => time !== data.wipedAt.get(name))) return [];
  return (backupsOf(view)?.restores ?? []).map(({ damagedAt, detecting, deciding, rto }) => [
    (damagedAt + detecting + deciding) * SECOND,
    (damagedAt + rto) * SECOND,
  ]);
}

/** No request is answered during such a restore, and every damage ends in one way at most. */
function restores(view: ServiceView): Finding[] {
  const backups = backupsOf(view);
  if (backups === undefined) return [];
  const { name, answered } = view;
  const closed = closedTimes(view);
  const during = answered.find(({ invokedAt, time }) =>
    closed.some(([from, to]) => invokedAt > from + 1 && time < to - 1),
  );
  const ended = backups.restores.length + backups.lostForGood + backups.unresolved;
  return [
    ...unless(during === undefined, AGREES, () => `${name} answers at ${during?.time} µs, during a restore`),
    ...unless(
      ended <= backups.damages,
      AGREES,
      () => `${name} has ${backups.damages} damages, and ${ended} outcomes of them`,
    ),
  ];
}
