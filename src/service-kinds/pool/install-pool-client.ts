/**
 * Puts a client of a pool onto its machines: one machine per zone, with `routing.instances` balancers on each, to which
 * requests are dealt at random (stream `deal/<client>/<zone>`). Publishes an `operation` observation, `f: 'call'`, for every
 * invocation and completion. A request ends `ok`; `fail` when each of its attempts got an error reply, was refused or was never sent;
 * else `info`.
 */

import type { ProcessId } from '../../algorithms/environment.ts';
import { createDistribution } from '../../core/distributions/create-distribution.ts';
import { murmur3 } from '../../core/hash.ts';
import { randomInteger, randomStream } from '../../core/random/random-stream.ts';
import type { Micros } from '../../core/time.ts';
import type { World } from '../../engine/cluster/cluster.ts';
import type { NodeId, OperationObservation } from '../../engine/kernel/observation.ts';
import type { CallFailure } from '../../engine/kernel/observations/call-failure.ts';
import {
  ANSWERED,
  type Change,
  FAILED,
  INVOKED,
  UNKNOWN,
} from '../../engine/kernel/observations/observation-columns.ts';
import type { Client } from '../../engine/service-runtime/client.ts';
import type { ClientSite, InstallContext } from '../../engine/service-runtime/service-kind.ts';
import { createArrivals } from '../../engine/workload/arrivals/create-arrivals.ts';
import { startClosedLoop, startProbe, startUnbrokenLoop } from '../../engine/workload/call-loops.ts';
import type { ClientLoadShare } from '../../engine/workload/client-load-share.ts';
import { clientLoadShare } from '../../engine/workload/client-load-share.ts';
import { extraRequestSource } from '../../engine/workload/extra-request-source.ts';
import type { ExtraCaller, Load, LoadRhythm } from '../../engine/workload/load.ts';
import { probeKeys } from '../../engine/workload/probe-keys.ts';
import { keyName, RequestSource } from '../../engine/workload/request-source.ts';
import type { PoolCall, PoolCallEnd, PoolOutcome } from './caller/pool-call.ts';
import { type InstalledCaller, installCaller } from './install-caller.ts';
import type { PoolView } from './pool-view.ts';

/** All of it before `cluster.boot`. RangeError for a script. */
export function installPoolClient(site: ClientSite, pool: PoolView, context: InstallContext): Client {
  const { name, zones } = site.spec;
  const machines = zones.map((zone, index) => {
    const share = clientLoadShare(context.seed, name, zones, zone);
    return installMachine(context, site, site.nodes[index], pool, share);
  });
  return {
    name,
    processes: machines.flatMap(({ processes }) => processes),
    loads: machines.map(({ load }) => load),
    pending: () => machines.reduce((sum, machine) => sum + machine.pending(), 0),
    waiting: () => [],
  };
}

/** The next one that is drawn. */
const ANY_USER = -1;
const SERIAL_UNIT = 1_000_000;
/** As records name what rows count. */
const TYPES: Readonly<Record<Change, OperationObservation['type']>> = {
  [INVOKED]: 'invoke',
  [ANSWERED]: 'ok',
  [FAILED]: 'fail',
  [UNKNOWN]: 'info',
};

/** What is asked of a caller. One serves for all requests, since callers do not keep it. */
class ClientCall implements PoolCall {
  key = 0;
  session = 0;
  priority = 0;
  work: Micros = 0;
  /** `OperationRows.made` before it. */
  tag = 0;
  readonly timeout: Micros;

  constructor(timeout: Micros) {
    this.timeout = timeout;
  }
}

function installMachine(
  { cluster, kernel, trace }: World,
  { spec, firstSession, keySpace }: ClientSite,
  node: NodeId,
  pool: PoolView,
  share: ClientLoadShare,
): { readonly processes: readonly ProcessId[]; readonly load: Load; pending(): number } {
  const { client, zone, seed } = share;
  const { timeout } = spec;
  const callers: InstalledCaller[] = Array.from({ length: pool.spec.routing.instances }, (_, index) =>
    installCaller(
      { cluster, kernel, trace },
      {
        name: `${client}@${zone}${index === 0 ? '' : `#${index + 1}`}`,
        service: client,
        node,
        instance: index,
        policy: spec,
        target: pool.spec,
        pool: () => pool,
        seed,
      },
    ),
  );
  const processes = callers.map(({ process }) => process);
  const source = new RequestSource(spec, share, pool.spec.serviceTime);
  const deal = randomStream(seed, `deal/${client}/${zone}`);
  const { operations } = trace;
  const self = { service: pool.name, client, probe: spec.kind === 'probe', node, zone, f: 'call' } as const;
  const caller = operations.enter(self);
  let serial = 0;
  let retried = 0;
  let completed: ((user: number) => void) | undefined;
  const call = new ClientCall(timeout);

  /** `probed`: the key of a probe. Other requests draw theirs. */
  function request(asking: number, probed?: string): void {
    const row = source.next();
    const living = callers[callers.length === 1 ? 0 : randomInteger(deal, callers.length)].living;
    if (living === undefined) throw new Error(`client ${client} calls before it was started`);
    const user = asking === ANY_USER ? source.users[row] : asking;
    call.key = probed === undefined ? source.hashes[row] : murmur3(probed);
    call.session = firstSession + user;
    call.priority = source.priorities[row];
    call.work = source.works[row];
    call.tag = operations.made;
    if (operations.recorded) living.call(call, record(user, probed ?? keyName(source.keys[row])));
    else {
      operations.add(caller, INVOKED, kernel.now, kernel.now, user, undefined);
      living.call(call, count);
    }
  }

  const count: PoolCallEnd = (outcome, attempts, lost, calledAt, session, before, failure) => {
    if (attempts > 1) retried++;
    const user = session - firstSession;
    operations.add(
      caller,
      changeOf(outcome, lost),
      kernel.now,
      calledAt,
      user,
      reasonOf(outcome),
      operations.made - before,
      failure,
    );
    completed?.(user);
  };

  /** Publishes that it is made, and answers what publishes its end. */
  function record(user: number, key: string): PoolCallEnd {
    const id = ++serial * SERIAL_UNIT + processes[0];
    const invokedAt = kernel.now;
    const { work } = call;
    // Field by field: to spread `self` takes longer than to simulate the request.
    const publish = (change: Change, attempts: number, reason: string | undefined, failure?: CallFailure): void =>
      trace.publish({
        kind: 'operation',
        time: kernel.now,
        type: TYPES[change],
        service: self.service,
        client,
        probe: self.probe,
        node,
        zone,
        f: self.f,
        id,
        user,
        key,
        value: null,
        invokedAt,
        attempts,
        work,
        reason,
        failure,
      });
    publish(INVOKED, 1, undefined);
    return (outcome, attempts, lost, _calledAt, _session, _tag, failure) => {
      if (attempts > 1) retried++;
      publish(changeOf(outcome, lost), attempts, reasonOf(outcome), failure);
      completed?.(user);
    };
  }

  const nextExtra = extraRequestSource(spec, share, pool.spec.serviceTime, keySpace);
  let extras = 0;
  const extra: ExtraCaller = {
    caller: self,
    call(done) {
      const { key, user, priority, work } = nextExtra();
      Object.assign(call, { key, session: firstSession + user, priority, work, tag: 0 });
      callers[extras++ % callers.length].living?.call(call, (outcome, _, lost, _calledAt, _session, _tag, failure) => {
        const change = changeOf(outcome, lost);
        done(change === FAILED || change === UNKNOWN ? { change, reason: outcome, failure } : undefined);
      });
    },
  };

  let rhythm: LoadRhythm;
  switch (spec.kind) {
    case 'probe':
      rhythm = startProbe(kernel, spec.every, share, (key, user) => request(user, key), probeKeys(keySpace, share));
      break;
    case 'open':
      rhythm = startUnbrokenLoop(kernel, createArrivals(spec.arrivals, share, kernel.now), () => request(ANY_USER));
      break;
    case 'closed':
      ({ completed, rhythm } = startClosedLoop(kernel, spec, createDistribution(spec.think), share, (user) =>
        request(user),
      ));
      break;
    case 'scripted':
      throw new RangeError(`client ${client} follows a script, which pools have no use for`);
  }
  const load = { ...rhythm, client, zone, probe: self.probe, mix: { call: 1 }, extra, retried: () => retried };
  return {
    processes,
    load,
    pending: () => callers.reduce((sum, caller) => sum + (caller.living?.pending() ?? 0), 0),
  };
}

/** No reply came, so the caller cannot tell what became of the request. */
const MAY_HAVE_HAPPENED: ReadonlySet<PoolOutcome> = new Set<PoolOutcome>(['timeout', 'disconnected']);

function changeOf(outcome: PoolOutcome, lost: boolean): Change {
  if (outcome === 'ok') return ANSWERED;
  return lost || MAY_HAVE_HAPPENED.has(outcome) ? UNKNOWN : FAILED;
}

const reasonOf = (outcome: PoolOutcome): string | undefined => (outcome === 'ok' ? undefined : outcome);
