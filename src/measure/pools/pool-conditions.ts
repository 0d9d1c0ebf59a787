/**
 * What stands in the way of requests to a pool, over time. Only machines that have a server count. In this order:
 * - no server is ready: `too few replicas`, or `maintenance` or `release` if one of these took the servers out;
 * - the machine of a server does not run: `replica down`, or `maintenance` if that switched it off.
 *
 * Changes at one instant are taken together.
 */
import { getOrCreate } from '../../core/get-or-create.ts';
import { type Micros, SECOND } from '../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { Trace } from '../../kernel/trace.ts';
import type { Cause } from '../incidents/causes.ts';
import type { Condition, LeadershipLog } from '../incidents/leadership.ts';
import { createVoters, type VotersOptions } from '../incidents/voters.ts';

export interface PoolConditionsOptions extends VotersOptions {
  /** Client machines whose contact with the servers is followed. */
  readonly machines: ReadonlySet<NodeId>;
}

export interface PoolConditions extends LeadershipLog {
  /** The planned change that is working on the pool at `now`, or has just been. */
  planned(now: Micros): 'maintenance' | 'release' | undefined;
  /** The number of the latest release that has begun; 0 before the first. */
  latestRelease(): number;
}

const ENDS_OF_RELEASES: ReadonlySet<string> = new Set(['done', 'rolled-back', 'superseded']);

/** Callers learn of new servers late, so a change can fail requests shortly after it is over. */
const AFTERMATH: Micros = 5 * SECOND;

function watchPlans(trace: Trace, service: string, nodes: ReadonlySet<NodeId>) {
  const maintained = new Set<NodeId>();
  const releases = new Set<number>();
  let latestRelease = 0;
  let last: { readonly cause: 'maintenance' | 'release'; readonly time: Micros } | undefined;
  trace.subscribe('maintenance', ({ time, node, change }) => {
    if (node === undefined || !nodes.has(node)) return;
    last = { cause: 'maintenance', time };
    if (change === 'done') maintained.delete(node);
    else maintained.add(node);
  });
  trace.subscribe('release', ({ time, service: of, release, change }) => {
    if (of !== service) return;
    last = { cause: 'release', time };
    if (change === 'begun') latestRelease = release;
    if (ENDS_OF_RELEASES.has(change)) releases.delete(release);
    else releases.add(release);
  });
  const planned: PoolConditions['planned'] = (now) => {
    if (maintained.size > 0) return 'maintenance';
    if (releases.size > 0) return 'release';
    return last !== undefined && now - last.time <= AFTERMATH ? last.cause : undefined;
  };
  return { maintained, planned, latestRelease: () => latestRelease };
}

function note(list: Condition[], time: Micros, cause: Cause | undefined): void {
  if (list.at(-1)?.cause !== cause) list.push({ time, cause });
}

export function watchPoolConditions(trace: Trace, options: PoolConditionsOptions): PoolConditions {
  const { service, machines } = options;
  const nodes = new Set(options.voters);
  const voters = createVoters(options);
  const { maintained, planned, latestRelease } = watchPlans(trace, service, nodes);
  /** Servers that have started and not stopped, by 2 × node, plus 1 for the second server of a machine. */
  const servers = new Map<number, { readonly node: NodeId; readonly ready: boolean }>();
  const conditions: Condition[] = [];
  const cuts = new Map<NodeId, Condition[]>();
  /** Why no server is ready; it stays the cause while servers start again. */
  let emptiedBy: Cause | undefined;
  let dirty: Micros | undefined;

  const settle = (time: Micros): void => {
    if (dirty === undefined || time <= dirty) return;
    const all = [...servers.values()];
    const serving = all.filter(({ node, ready }) => ready && voters.standstill(node) === undefined);
    const down = all.filter(({ node }) => voters.standstill(node) !== undefined);
    const hasFailed = down.some(({ node }) => !maintained.has(node));
    if (serving.length > 0) emptiedBy = undefined;
    else emptiedBy = (hasFailed ? undefined : (emptiedBy ?? planned(dirty))) ?? 'too few replicas';
    const downBy = hasFailed ? 'replica down' : 'maintenance';
    note(conditions, dirty, emptiedBy ?? (down.length > 0 ? downBy : undefined));
    for (const machine of machines) {
      const isCut = serving.some(({ node }) => !voters.inContact(machine, node));
      note(
        getOrCreate(cuts, machine, (): Condition[] => []),
        dirty,
        isCut ? 'partition' : undefined,
      );
    }
    dirty = undefined;
  };
  const changeAt = (time: Micros): void => {
    settle(time);
    dirty = time;
  };

  trace.subscribe('instance', ({ time, service: of, node, second, change }) => {
    if (of !== service || change === 'requested') return;
    changeAt(time);
    const server = 2 * node + (second === true ? 1 : 0);
    if (change === 'stopped') servers.delete(server);
    else servers.set(server, { node, ready: change === 'ready' });
  });
  trace.subscribe('node', (observation) => {
    changeAt(observation.time);
    voters.node(observation);
  });
  trace.subscribe('fault', ({ time }) => changeAt(time));
  for (const kind of ['operation', 'maintenance', 'release'] as const)
    trace.subscribe(kind, ({ time }) => settle(time));

  return {
    episodes: [],
    conditions,
    cuts,
    voters: nodes,
    planned,
    latestRelease,
    finish: () => settle(Number.POSITIVE_INFINITY),
  };
}
