/** Hedging remembers a number of calls, not a time: the tokens of its budget, and the latencies behind its quantile. */

import { HEDGE_BURST } from '../../algorithms/hedging/parts/hedge-budget.ts';
import { LATENCY_WINDOW } from '../../algorithms/hedging/parts/latency-window.ts';
import type { HedgeSpec } from '../../algorithms/retry/call-policy.ts';
import { type Micros, SECOND } from '../../core/time.ts';
import { isMadeOn } from '../../engine/service-runtime/calls/endpoints.ts';
import type { SettingContext } from '../../engine/service-runtime/declared-settings.ts';
import { dependenciesOf, kindOf, nodesOf } from '../../engine/service-runtime/registry.ts';
import { offeredByEndpoint, requestRate } from '../offered-load.ts';

/** The longest time in which a caller makes the calls that its hedging remembers, at the mean load. 0 if no caller hedges. */
export function hedgeMemory({ services, clients, duration }: SettingContext['system']): Micros {
  const calls = services.flatMap((service) => dependenciesOf(service).map((call) => ({ service, call })));
  if (![...clients, ...calls.map(({ call }) => call)].some(({ hedge }) => hedge !== undefined)) return 0;
  const loads = offeredByEndpoint(services, clients, requestRate);
  const ofClients = clients.map((client) => {
    const target = services.find(({ name }) => name === client.target);
    const libraries = (target && kindOf(target).callable?.librariesPerClient?.(target)) ?? 1;
    return memoryAt(requestRate(client) / (client.zones.length * libraries), client.hedge);
  });
  const ofServices = calls.map(({ service, call }) => {
    const load = [...(loads.get(service.name) ?? [])].filter(([endpoint]) => isMadeOn(endpoint, call));
    const requests = load.reduce((sum, [, rate]) => sum + rate, 0);
    const share = call.share * (call.fanOut?.count ?? 1) * (kindOf(service).missShare?.(service, call, clients) ?? 1);
    return memoryAt((requests * share) / nodesOf(service).length, call.hedge);
  });
  return Math.min(duration, Math.max(0, ...ofClients, ...ofServices));
}

function memoryAt(callsPerSecond: number, hedge: HedgeSpec | undefined): Micros {
  if (hedge === undefined || hedge.policy !== undefined || hedge.budget === 0 || callsPerSecond === 0) return 0;
  const calls = Math.max(HEDGE_BURST / hedge.budget, 'quantile' in hedge.after ? LATENCY_WINDOW : 0);
  return Math.ceil((calls / callsPerSecond) * SECOND);
}
