/** Connects a server of any kind to the services in its `calls:`, with one client library for each call on the server's machine. */

import type { Environment, ProcessId } from '../../../algorithms/environment.ts';
import type { Micros } from '../../../core/time.ts';
import type { CallFailure } from '../../kernel/observations/call-failure.ts';
import type { CallerSite, CallSpec, Egress, EgressCall } from '../egress.ts';
import type { BaseSpec } from '../service.ts';
import type { InstallContext } from '../service-kind.ts';
import { type CallsFailure, callSteps, DownstreamCalls, type RequestFields } from './downstream-calls.ts';
import { fanOut } from './fan-out.ts';

/** `name` is that of the server's process. */
type ServerSite = Omit<CallerSite, 'call'>;

/** Why the calls have not succeeded so far. */
export type InspectCalls = () => CallsFailure | undefined;

export interface CallSelection {
  /** The position of one entry of `calls`. Absent: all entries. */
  readonly entry?: number;
  /** When the request reached the server, in simulated time. */
  readonly arrivedOn: Micros;
}

export interface OutgoingCalls {
  /** The target of each entry of `calls`; for a `oneOf`, that of its first alternative. */
  readonly targets: readonly string[];
  /**
   * Makes calls for a request. `done` may be called at once, and is never called if the machine goes down first. A server that
   * fails its own request should pass `failure` on, so that the downtime is attributed to the service that caused it.
   */
  make(request: EgressCall, selection: CallSelection, done: (failure: CallsFailure | undefined) => void): InspectCalls;
  /** Why the oldest call in flight has no answer yet. */
  inspectOldest(): CallFailure | undefined;
}

export interface ConnectedCalls {
  /** The client libraries, for a kind that starts and stops its servers itself. */
  readonly processes: readonly ProcessId[];
  /** Call it in the `create` of the server's process: calls in flight end with the incarnation. */
  create(environment: Pick<Environment, 'now'>): OutgoingCalls;
}

/** In the order of `calls`. RangeError for a target that cannot be called. */
export function connectEach(
  calls: readonly CallSpec[],
  server: ServerSite,
  connect: InstallContext['connect'],
): Egress[] {
  return calls.map((call, index) => {
    const earlier = calls.slice(0, index).filter(({ target }) => target === call.target).length;
    const name = `${server.name}→${call.target}${earlier === 0 ? '' : `#${earlier + 1}`}`;
    const egress = connect({ ...server, name, call });
    return call.fanOut === undefined ? egress : fanOut(egress, call.fanOut);
  });
}

export const processesOf = (egresses: readonly Egress[]): ProcessId[] =>
  egresses.flatMap(({ process, helpers = [] }) => [process, ...helpers]);

interface WaitingRequest {
  readonly request: EgressCall;
  readonly done: Parameters<OutgoingCalls['make']>[2];
  readonly serial: number;
  /** On the server's clock. */
  readonly deadline: Micros;
  readonly since: Micros;
}

const fieldsOn = (node: number): RequestFields<WaitingRequest> => ({
  from: () => node,
  call: ({ serial }) => serial,
  attempt: () => 1,
  key: ({ request }) => request.key,
  session: ({ request }) => request.session,
  priority: ({ request }) => request.priority,
  context: ({ request }) => request.context,
  timeLeft: ({ deadline }, now) => deadline - now,
  arrivedOn: ({ since }) => since,
  startedOn: ({ since }) => since,
});

/** Call it in `install`, once for each server. */
export function connectCalls(
  spec: BaseSpec & { readonly calls: readonly CallSpec[] },
  server: Omit<ServerSite, 'service'>,
  context: Pick<InstallContext, 'kernel' | 'seed' | 'connect' | 'probePaths'>,
): ConnectedCalls {
  const { kernel, seed } = context;
  const { name: service, calls } = spec;
  const { node } = server;
  const egresses = connectEach(calls, { ...server, service }, context.connect);
  const paths = context.probePaths(spec);
  const passesEndpoint = spec.endpoints === undefined;
  const steps = callSteps(calls, seed);
  const plan = { passesEndpoint, jobs: fieldsOn(node), calls, egresses, steps, node, simulatedClock: kernel, paths };
  let serial = 0;
  return {
    processes: processesOf(egresses),
    create(environment) {
      const downstream = new DownstreamCalls(environment, plan, ({ done }, failure) => done(failure));
      return {
        targets: steps.all.map(({ entry }) => entry[0].call.target),
        make(request, { entry, arrivedOn }, done) {
          const deadline = environment.now() + request.timeout;
          const job = { request, done, serial: serial++, deadline, since: arrivedOn };
          downstream.start(job, entry === undefined ? undefined : [steps.all[entry]]);
          return () => downstream.inspect({ from: node, call: job.serial, attempt: 1 });
        },
        inspectOldest: () => downstream.inspectOldest(),
      };
    },
  };
}
