/**
 * A client for any kind that can be called. Each of its machines makes calls through the kind's `connect`, and publishes an
 * `operation` observation for every invocation and completion. A call that does not succeed has an unknown outcome, unless a server is known to have refused or failed it.
 */

import { createDistribution } from '../../core/distributions/create-distribution.ts';
import { murmur3 } from '../../core/hash.ts';
import { randomInteger, randomStream } from '../../core/random/random-stream.ts';
import type { Micros } from '../../core/time.ts';
import type { CallFailure, Symptom } from '../kernel/observations/call-failure.ts';
import { callName } from '../kernel/observations/call-name.ts';
import { FAILED, UNKNOWN } from '../kernel/observations/observation-columns.ts';
import { createArrivals } from '../workload/arrivals/create-arrivals.ts';
import type { ClosedLoop } from '../workload/call-loops.ts';
import { startClosedLoop, startOpenLoop, startProbe, startScript } from '../workload/call-loops.ts';
import type { ClientSpec } from '../workload/client.ts';
import type { ClientLoadShare } from '../workload/client-load-share.ts';
import { clientLoadShare } from '../workload/client-load-share.ts';
import { extraRequestSource } from '../workload/extra-request-source.ts';
import { recordedRequests } from '../workload/keys/recorded-requests.ts';
import type { ExtraCaller, Load, LoadRhythm } from '../workload/load.ts';
import { probeKeys } from '../workload/probe-keys.ts';
import { keyName, RequestSource } from '../workload/request-source.ts';
import { processesOf } from './calls/connect-calls.ts';
import { pickEndpoint } from './calls/endpoints.ts';
import { drawRequestId } from './calls/request-draws.ts';
import type { Client } from './client.ts';
import type { CallerSite, Egress, FailedCallEnd, RequestContext } from './egress.ts';
import type { ClientSite, InstallContext } from './service-kind.ts';

/** Operation ids are multiples of this plus the id of the calling process, as with other clients. */
const SERIAL_UNIT = 1_000_000;

const HIDDEN_ATTEMPTS = { hidesAttempts: true } as const;

/** With these, a call that has ended before its timeout got an error reply or was never sent. */
const REFUSALS: ReadonlySet<Symptom | undefined> = new Set<Symptom>([
  'defect',
  'own-error',
  'not-ready',
  'no-instance',
  'breaker-open',
  'slots',
  'cpu',
  'queue',
  'queue-timeout',
  'rate-limit',
]);

/** For a client library that does not say how a call has ended. */
const endOf = (failure: CallFailure | undefined, isLate: boolean): FailedCallEnd => ({
  reason: isLate ? 'timeout' : 'failed',
  isUnknown: isLate || !REFUSALS.has(failure?.symptom),
});

/** Returns the function that draws the context of the next request, from the stream `context/<client>/<zone>`. */
function requestContexts({ endpoints }: ClientSpec, { seed, client, zone }: ClientLoadShare): () => RequestContext {
  const random = randomStream(seed, `context/${client}/${zone}`);
  return () => ({ id: drawRequestId(random), endpoint: endpoints && pickEndpoint(endpoints, random()) });
}

/** See `Callable.workOf`. */
type WorkOf = (request: RequestContext) => Micros | undefined;

/** Before `cluster.boot`. The stream `writes/<client>/<zone>` decides which requests are writes. */
export function installCallingClient(
  site: ClientSite,
  connect: (caller: CallerSite) => Egress,
  context: InstallContext,
  libraries = 1,
  workOf?: WorkOf,
): Client {
  const { spec, nodes } = site;
  const { name, zones } = spec;
  const machines = zones.map((zone, index) => {
    const node = nodes[index];
    // The client draws the endpoint itself, since it reports by endpoint.
    const call = { ...spec, write: false, endpoints: undefined };
    const egresses = Array.from({ length: libraries }, (_, i) =>
      connect({ name: `${name}@${zone}${i === 0 ? '' : `#${i + 1}`}`, service: name, node, index, instance: i, call }),
    );
    return {
      egresses,
      ...startCalls(site, egresses, clientLoadShare(context.seed, name, zones, zone), context, workOf),
    };
  });
  return {
    name,
    processes: machines.flatMap(({ egresses }) => processesOf(egresses)),
    loads: machines.flatMap(({ loads }) => loads),
    pending: () => machines.reduce((sum, machine) => sum + machine.pending(), 0),
    waiting: () => [],
  };
}

function startCalls(
  { spec, nodes, firstSession, keySpace }: ClientSite,
  egresses: readonly Egress[],
  share: ClientLoadShare,
  { kernel, trace }: InstallContext,
  workOf: WorkOf | undefined,
): { readonly loads: readonly Load[]; pending(): number } {
  const { client, zone } = share;
  const source = new RequestSource(spec, share, { kind: 'constant', value: 0 });
  const self = {
    service: spec.target,
    client,
    probe: spec.kind === 'probe',
    node: nodes[spec.zones.indexOf(zone)],
    zone,
    f: callName(spec.endpoints?.length === 1 ? spec.endpoints[0].name : undefined),
  } as const;
  const writes = randomStream(share.seed, `writes/${client}/${zone}`);
  const [{ process }] = egresses;
  const deal = randomStream(share.seed, `deal/${client}/${zone}`);
  const nextEgress = (): Egress => egresses[egresses.length === 1 ? 0 : randomInteger(deal, egresses.length)];
  const nextContext = requestContexts(spec, share);
  // A probe is one series of ticks, whatever endpoints they have.
  const isMixed = !self.probe && (spec.endpoints?.length ?? 0) > 1;
  const nextRecorded = recordedRequests(spec.keys, share);
  let serial = 0;
  let pending = 0;
  let loop: ClosedLoop | undefined;
  let rhythm: LoadRhythm | undefined;

  /** A client without a `mix` leaves it to its target whether requests are writes. */
  const stated = (write: boolean): boolean | undefined => (spec.writeShare === undefined ? undefined : write);

  function request(asking?: number, probed?: string, write = stated(writes() < (spec.writeShare ?? 0))): void {
    const row = source.next();
    const recorded = nextRecorded?.();
    const user = asking ?? source.users[row];
    const key = probed ?? keyName(source.keys[row]);
    const id = ++serial * SERIAL_UNIT + process;
    const context = nextContext();
    const operation = {
      kind: 'operation',
      ...self,
      f: isMixed ? callName(context.endpoint) : self.f,
      id,
      user,
      key,
      value: null,
      invokedAt: kernel.now,
      attempts: 1,
      work: workOf?.(context),
    } as const;
    trace.publish({ ...operation, time: kernel.now, type: 'invoke' });
    pending++;
    nextEgress().call(
      {
        key: murmur3(key),
        session: firstSession + user,
        priority: source.priorities[row],
        timeout: spec.timeout,
        write: recorded?.isWrite ?? write,
        recorded,
        context,
      },
      (ok, failure, end, attempts) => {
        pending--;
        const { reason, isUnknown } = end ?? endOf(failure, kernel.now - operation.invokedAt >= spec.timeout);
        const type = isUnknown ? 'info' : 'fail';
        const counted = attempts === undefined ? HIDDEN_ATTEMPTS : { attempts };
        trace.publish({
          ...operation,
          time: kernel.now,
          ...counted,
          ...(ok ? { type: 'ok' } : { type, reason, failure }),
        });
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
      const call = {
        key,
        session: firstSession + user,
        priority,
        timeout: spec.timeout,
        write: stated(write === true),
        context: nextContext(),
      };
      nextEgress().call(call, (ok, failure, end) => {
        pending--;
        const { reason, isUnknown } = end ?? endOf(failure, kernel.now >= deadline);
        done(ok ? undefined : { change: isUnknown ? UNKNOWN : FAILED, reason, failure });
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
        () => process,
        (f, key, user) => request(user, key, f === 'write'),
      );
  }
  const mix = isMixed
    ? Object.fromEntries(spec.endpoints?.map(({ name, share }) => [callName(name), share]) ?? [])
    : { [self.f]: 1 };
  // Extra requests are all counted under one operation.
  const load = { client, zone, probe: self.probe, mix, extra: isMixed ? undefined : extra };
  const loads = rhythm === undefined ? [] : [{ ...rhythm, ...load }];
  return { loads, pending: () => pending };
}
