/**
 * A client for any kind that can be called. Each of its machines makes calls through the kind's `connect`, and publishes an
 * `operation` observation for every invocation and completion. A call that does not succeed has an unknown outcome, unless a server is known to have refused or failed it.
 */

import { createDistribution } from '../core/distributions/create-distribution.ts';
import { murmur3 } from '../core/hash.ts';
import { randomStream } from '../core/random/random-stream.ts';
import type { Symptom } from '../kernel/call-failure.ts';
import { FAILED, UNKNOWN } from '../kernel/observation-columns.ts';
import { createArrivals } from '../workload/arrivals/create-arrivals.ts';
import type { ClosedLoop } from '../workload/call-loops.ts';
import { startClosedLoop, startOpenLoop, startProbe, startScript } from '../workload/call-loops.ts';
import type { ClientLoadShare } from '../workload/client-load-share.ts';
import { clientLoadShare } from '../workload/client-load-share.ts';
import { extraRequestSource } from '../workload/extra-request-source.ts';
import { recordedRequests } from '../workload/keys/recorded-requests.ts';
import type { ExtraCaller, Load, LoadRhythm } from '../workload/load.ts';
import { probeKeys } from '../workload/probe-keys.ts';
import { keyName, RequestSource } from '../workload/request-source.ts';
import type { Client } from './client.ts';
import type { CallerSite, Egress } from './egress.ts';
import type { ClientSite, InstallContext } from './service-kind.ts';

/** Operation ids are multiples of this plus the id of the calling process, as with other clients. */
const SERIAL_UNIT = 1_000_000;

/** With these, a call that has ended before its timeout got an error reply or was never sent. */
const REFUSALS: ReadonlySet<Symptom | undefined> = new Set<Symptom>([
  'defect',
  'not-ready',
  'no-instance',
  'breaker-open',
  'slots',
  'cpu',
  'queue',
]);

/** Before `cluster.boot`. The stream `writes/<client>/<zone>` decides which requests are writes. */
export function installCallingClient(
  site: ClientSite,
  connect: (caller: CallerSite) => Egress,
  context: InstallContext,
): Client {
  const { spec, nodes } = site;
  const { name, zones } = spec;
  const machines = zones.map((zone, index) => {
    const node = nodes[index];
    const egress = connect({ name: `${name}@${zone}`, service: name, node, index, call: { ...spec, write: false } });
    return { egress, ...startCalls(site, egress, clientLoadShare(context.seed, name, zones, zone), context) };
  });
  return {
    name,
    processes: machines.flatMap(({ egress }) => [egress.process, ...(egress.helpers ?? [])]),
    loads: machines.flatMap(({ loads }) => loads),
    pending: () => machines.reduce((sum, machine) => sum + machine.pending(), 0),
    waiting: () => [],
  };
}

function startCalls(
  { spec, nodes, firstSession, keySpace }: ClientSite,
  egress: Egress,
  share: ClientLoadShare,
  { kernel, trace }: InstallContext,
): { readonly loads: readonly Load[]; pending(): number } {
  const { client, zone } = share;
  const source = new RequestSource(spec, share, { kind: 'constant', value: 0 });
  const self = {
    service: spec.target,
    client,
    probe: spec.kind === 'probe',
    node: nodes[spec.zones.indexOf(zone)],
    zone,
    f: 'call',
  } as const;
  const writes = randomStream(share.seed, `writes/${client}/${zone}`);
  const nextRecorded = recordedRequests(spec.keys, share);
  let serial = 0;
  let pending = 0;
  let loop: ClosedLoop | undefined;
  let rhythm: LoadRhythm | undefined;

  function request(asking?: number, probed?: string, write = writes() < (spec.writeShare ?? 0)): void {
    const row = source.next();
    const recorded = nextRecorded?.();
    const user = asking ?? source.users[row];
    const key = probed ?? keyName(source.keys[row]);
    const id = ++serial * SERIAL_UNIT + egress.process;
    const operation = {
      kind: 'operation',
      ...self,
      id,
      user,
      key,
      value: null,
      invokedAt: kernel.now,
      attempts: 1,
    } as const;
    trace.publish({ ...operation, time: kernel.now, type: 'invoke' });
    pending++;
    egress.call(
      {
        key: murmur3(key),
        session: firstSession + user,
        priority: source.priorities[row],
        timeout: spec.timeout,
        write: recorded?.isWrite ?? write,
        recorded,
      },
      (ok, failure) => {
        pending--;
        const reason = kernel.now - operation.invokedAt < spec.timeout ? 'failed' : 'timeout';
        const type = reason === 'failed' && REFUSALS.has(failure?.symptom) ? 'fail' : 'info';
        trace.publish({ ...operation, time: kernel.now, ...(ok ? { type: 'ok' } : { type, reason, failure }) });
        loop?.completed(user);
      },
    );
  }

  const nextExtra = extraRequestSource(spec, share, { kind: 'constant', value: 0 }, keySpace);
  const extra: ExtraCaller = {
    caller: self,
    call(done) {
      const { key, user, priority, write } = nextExtra();
      const deadline = kernel.now + spec.timeout;
      pending++;
      egress.call({ key, session: firstSession + user, priority, timeout: spec.timeout, write }, (ok, failure) => {
        pending--;
        const reason = kernel.now < deadline ? 'failed' : 'timeout';
        const change = reason === 'failed' && REFUSALS.has(failure?.symptom) ? FAILED : UNKNOWN;
        done(ok ? undefined : { change, reason, failure });
      });
    },
  };

  switch (spec.kind) {
    case 'probe':
      rhythm = startProbe(kernel, spec.every, share, (key, user) => request(user, key), probeKeys(keySpace, share));
      break;
    case 'open':
      rhythm = startOpenLoop(kernel, createArrivals(spec.arrivals, share, kernel.now), () => request());
      break;
    case 'closed':
      loop = startClosedLoop(kernel, spec, createDistribution(spec.think), share, (user) => request(user));
      rhythm = loop.rhythm;
      break;
    case 'scripted':
      startScript(
        kernel,
        spec.operations,
        () => egress.process,
        (f, key, user) => request(user, key, f === 'write'),
      );
  }
  const loads = rhythm === undefined ? [] : [{ ...rhythm, client, zone, probe: self.probe, mix: { call: 1 }, extra }];
  return { loads, pending: () => pending };
}
