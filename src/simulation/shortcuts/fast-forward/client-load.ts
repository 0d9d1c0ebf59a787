/** The load that the clients of a scenario offer over time, and which services it reaches. Clients go by their index. */

import { createDistribution } from '../../../core/distributions/create-distribution.ts';
import { ln } from '../../../core/maths/ln.ts';
import { MILLISECOND, type Micros, SECOND } from '../../../core/time.ts';
import { callsPerRequest } from '../../../engine/service-runtime/calls/call-entries.ts';
import { callFlow, totalOf } from '../../../engine/service-runtime/calls/call-flow.ts';
import { readinessClients } from '../../../engine/service-runtime/calls/readiness-calls.ts';
import type { CallSpec } from '../../../engine/service-runtime/egress.ts';
import { probeShares } from '../../../engine/service-runtime/probe-path.ts';
import { callGraphOf, successorsOf } from '../../../engine/service-runtime/registry.ts';
import { phasesOf } from '../../../engine/workload/arrivals/on-off.ts';
import type { ClientSpec } from '../../../engine/workload/client.ts';
import { burstCurve, constantRate, type RateCurve, rateCurveOf } from '../../../engine/workload/rate-curve.ts';
import { meanRate } from '../../../scenario/compile/mean-rate.ts';
import { offered, requestRate } from '../../../scenario/offered-load.ts';
import type { Scenario } from '../../../scenario/scenario.ts';

/** Two clients whose shares of the load differ by less than this factor, as a logarithm, have the same mix. */
const MIX_STEP = 0.1;
/** A closed loop's rate is measured. For choosing samples it is a constant, for which a call is taken to last this long. */
const NOMINAL_CALL: Micros = 10 * MILLISECOND;

export class ClientLoad implements RateCurve {
  readonly curves: readonly RateCurve[];
  /** Whether the number of requests in a given time varies by chance. */
  readonly isRandom: boolean;
  private readonly scenario: Scenario;
  /** The clients other than probes, if their shares of the load vary. */
  private readonly mixed: readonly RateCurve[];

  /** With the `seed` of a run, on-off arrivals have the bursts of that run. Otherwise they have their mean rate. */
  constructor(scenario: Scenario, seed?: number) {
    const { clients } = scenario;
    this.scenario = scenario;
    this.curves = clients.map((client) =>
      seed !== undefined && client.kind === 'open' && client.arrivals.kind === 'on-off'
        ? burstCurve(client.arrivals.rate, phasesOf(client.arrivals, seed, client.name), -scenario.warmup)
        : curveOf(client),
    );
    this.isRandom = clients.some(
      (client) => client.kind === 'closed' || (client.kind === 'open' && client.arrivals.kind !== 'constant'),
    );
    const users = this.curves.filter((_, client) => clients[client].kind !== 'probe');
    this.mixed = users.length > 1 && users.some((curve) => curve.levelEnd(0) < Infinity) ? users : [];
  }

  at(time: Micros): number {
    let rate = 0;
    for (const curve of this.curves) rate += curve.at(time);
    return rate;
  }

  between(from: Micros, to: Micros): number {
    let requests = 0;
    for (const curve of this.curves) requests += curve.between(from, to);
    return requests;
  }

  levelEnd(time: Micros): Micros {
    let end = Number.POSITIVE_INFINITY;
    for (const curve of this.curves) end = Math.min(end, curve.levelEnd(time));
    return end;
  }

  /** Names the proportions of the clients, which are part of the regime. */
  mixAt(time: Micros): string {
    if (this.mixed.length === 0) return '';
    const total = this.at(time);
    return this.mixed
      .map((curve) => (curve.at(time) > 0 ? Math.round(ln(curve.at(time) / total) / MIX_STEP) : ''))
      .join();
  }

  /** The expected requests of the whole run. */
  total(): number {
    return this.totalOf(this);
  }

  /** The expected requests of one curve in the whole run. */
  totalOf(curve: RateCurve): number {
    const { duration } = this.scenario;
    const points = 1009;
    let rate = 0;
    for (let i = 0; i < points; i++) rate += curve.at(((i + 0.5) * duration) / points) / points;
    return (rate * duration) / SECOND;
  }

  /** By client: the calls that one of its requests makes to the service on average, without retries and if no cache has the answer. */
  visitsTo(service: string): number[] {
    const graph = callGraphOf(this.scenario.services);
    return this.scenario.clients.map((client) => {
      const shareOf = probeShares(client.kind === 'probe' ? client.path : undefined, graph);
      const weigh = (call: CallSpec): number => callsPerRequest(call, shareOf(call));
      return totalOf(callFlow(this.scenario.services, [client], () => 1, weigh).get(service));
    });
  }

  /** The share of a service's calls that health checks and starts make at a time. Undefined if they make none. */
  checkShareOf(service: string): ((time: Micros) => number) | undefined {
    const checks = readinessClients(this.scenario);
    const perSecond = offered(this.scenario.services, checks, requestRate).get(service);
    if (perSecond === undefined) return undefined;
    const visits = this.visitsTo(service);
    if (visits.every((each) => each === 0)) return () => 1;
    return (time) =>
      perSecond / this.curves.reduce((sum, curve, i) => sum + visits[i] * curve.at(time), perSecond) || 0;
  }

  /** The clients whose requests reach the service, directly or through other services. */
  clientsOf(service: string): number[] {
    const { clients, services } = this.scenario;
    return clients.flatMap(({ target }, client) => {
      const reached = new Set([target]);
      for (const name of reached) {
        const spec = services.find((each) => each.name === name);
        for (const next of spec === undefined ? [] : successorsOf(spec, services)) reached.add(next);
      }
      return reached.has(service) ? [client] : [];
    });
  }
}

function curveOf(client: ClientSpec): RateCurve {
  switch (client.kind) {
    case 'probe':
      return constantRate((client.zones.length * SECOND) / client.every);
    case 'closed':
      return constantRate((client.concurrency * SECOND) / (createDistribution(client.think).mean + NOMINAL_CALL));
    case 'open':
      return rateCurveOf(client.arrivals) ?? constantRate(meanRate(client.arrivals));
    case 'scripted':
      return constantRate(0);
  }
}
