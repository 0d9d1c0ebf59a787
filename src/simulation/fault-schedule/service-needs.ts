/** What each service needs in order to answer. These are necessary conditions: a service may fail although they hold. */

import type { Scenario } from '../../scenario/scenario.ts';
import type { CallSpec } from '../../services/egress.ts';
import type { ServiceNeeds } from '../../services/failure-model.ts';
import { kindOf } from '../../services/registry.ts';

/** The services that clients depend on, directly or through others, as far as their kinds have a model of their needs. */
export function serviceNeeds(scenario: Scenario, shareOf = ({ share }: CallSpec): number => share): ServiceNeeds[] {
  const called = new Set(scenario.clients.map(({ target }) => target));
  const all: ServiceNeeds[] = [];
  for (const name of called) {
    const service = scenario.services.find((each) => each.name === name);
    const needs = service && kindOf(service).failures?.needs?.(service, scenario, shareOf);
    if (needs === undefined) continue;
    all.push(needs);
    if (needs.kind === 'servers') for (const { target } of needs.calls) called.add(target);
  }
  return all;
}
