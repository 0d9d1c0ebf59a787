/**
 * The contract of `registerServiceKind`. A definition needs a name, a summary and a server. Everything else has a default, or follows:
 * the keys `nodes`, `instances`, `zones`, `node` and `calls`, the client library with the whole call policy, faults and causes.
 */

import type { Environment, Process, ProcessId } from '../../algorithms/environment.ts';
import type { PolicyMetric } from '../../algorithms/own-metrics.ts';
import type { OptionConflict, Parameters, ParameterValues } from '../../core/parameters.ts';
import type { Micros } from '../../core/time.ts';
import type { NodeId, OfServiceOnNode } from '../../engine/kernel/observation.ts';
import type { MetricMeter } from '../../engine/measure/meter.ts';
import type { DeclaredMetric } from '../../engine/measure/metric-family.ts';
import type { CallSpec } from '../../engine/service-runtime/egress.ts';
import type { Invariant } from '../../engine/verify/invariant.ts';
import type { ServiceHunt } from '../../search/hunt/kind-hunt.ts';

export interface ServiceKindDefinition {
  /** The value of `kind` in scenario files: lower-case words joined by hyphens. */
  readonly name: string;
  /** A one-line description. */
  readonly summary: string;
  /** Its own keys in scenario files. Default: none. */
  readonly options?: Parameters;
  /** Finds a conflict between options that are valid on their own. */
  check?(options: ParameterValues): OptionConflict | undefined;
  /** Its servers keep data in `host.storage`, so disk settings, disk faults and hunts for them apply. Default: false. */
  readonly holdsData?: boolean;
  /** Creates the server of one node, at every start of that node. Only synced storage outlasts it. */
  server(host: ServerHost): RequestServer;
  /**
   * The index of the server that a caller tries first. Default: one after the other. A caller passes over a server for 10 s after it
   * has failed to answer, unless all have.
   */
  route?(key: number, servers: number): number;
  /**
   * For how long past requests and restarts affect the answers of a server, in microseconds. With it, long runs can be fast-forwarded and
   * estimated by incidents. Leave it out if the answers depend on the clock or on data that accumulates.
   */
  readonly memory?: Micros | ((options: ParameterValues) => Micros);
  /** They are reported as `<name in camel case>.<service>.<metric>`, and recorded through `ServerHost.record` or `meter`. */
  readonly metrics?: Readonly<Record<string, PolicyMetric | MeterMetric>>;
  /** They are checked in every run, and can watch the servers' `service-event` observations. */
  readonly invariants?: readonly Invariant[];
  /** The faults that it claims to tolerate. Absent: `fivenines hunt` refuses a scenario with only this kind. */
  readonly hunt?: Pick<ServiceHunt, 'faults' | 'tolerates' | 'timeScale' | 'recoversWithin'>;
}

/** A counter, a gauge or a histogram of `ServerHost.meter`. */
export type MeterMetric = Pick<DeclaredMetric, 'unit' | 'better' | 'title' | 'over' | 'series'>;

/** The environment of an algorithm, and what a server needs in addition. */
export interface ServerHost extends Environment {
  /** Defaults filled in, in base units. */
  readonly options: ParameterValues;
  /** The addresses of all servers of the service, this one included. */
  readonly servers: readonly ProcessId[];
  /** The target of each entry of the service's `calls`; for a `oneOf`, that of its first alternative. */
  readonly calls: readonly string[];
  /** Shared by all servers of the service. */
  readonly meter: Pick<MetricMeter, 'add' | 'set' | 'record'>;
  /** Publishes plain data as a `service-event`. It never influences the run. */
  report(event: ServiceEvent): void;
}

export type ServiceEvent = { readonly type: string } & Readonly<Record<string, unknown>>;

/** The handlers of a process are optional. `receive` gets the messages of the other servers. */
export interface RequestServer extends Partial<Process> {
  request(request: ServerRequest): void;
  /** A word or two for the playground. */
  status?(): string;
}

/** One attempt of a call. A server may keep it and answer later. Answers after the first are ignored. */
export interface ServerRequest {
  /** The hash of the key that the client has drawn, a whole number that is not negative. */
  readonly key: number;
  /** Makes the service's `calls`, and then answers with their outcome. `ended` is told of that outcome. */
  succeed(ended?: (ok: boolean) => void): void;
  /** Answers with success, and makes no call. */
  reply(): void;
  /**
   * Makes one entry of the service's `calls`, with its policy, and does not answer. `which` is a position or a name in `ServerHost.calls`;
   * RangeError for any other. `done` may be called at once. Before the answer, the call ends by the request's deadline.
   */
  call(which: string | number, done?: (ok: boolean) => void): void;
  /**
   * Answers with an error. The reason names the cause in reports. `dependency` blames the failed call of this request, or else the
   * server's latest one. Default: `dependency` if a call of this request has failed, and otherwise `error`.
   */
  fail(reason?: RefusalReason): void;
}

export type RefusalReason = 'error' | 'overload' | 'rate-limit' | 'dependency' | 'storage';

export interface CustomSpec {
  readonly kind: string;
  readonly name: string;
  readonly nodes: readonly NodeId[];
  readonly options: ParameterValues;
  readonly calls: readonly CallSpec[];
}

/** What a server of a plug-in's kind has passed to `ServerHost.report`. */
export interface ServiceEventObservation extends OfServiceOnNode {
  readonly kind: 'service-event';
  /** The name of the service's kind. */
  readonly serviceKind: string;
  readonly event: ServiceEvent;
}

declare module '../../engine/kernel/observation.ts' {
  interface Observations {
    'service-event': ServiceEventObservation;
  }
}
