/** The overview of a system's run lists the system's properties, and no invariants of other services. */
import { expect, it } from 'vitest';
import { createOverviewBuilder } from '../../src/playground/engine/run-overview.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { registerSystem } from '../../src/service-kinds/custom/register-system.ts';
import { kept, relay } from '../search/protocols/relay.ts';

function overviewOf(name: string, mostCalls: number) {
  registerSystem(
    relay({
      name,
      always: { few: ({ history }) => history.length <= mostCalls },
      eventually: { fine: () => true },
      durable: kept,
    }),
  );
  const text = `name: r
duration: 60s
warmup: 0s
topology: {nodes: 2}
services: {s: {kind: ${name}}}
clients: {c: {target: s, arrivals: {poisson: 50/s}}}`;
  const parsed = parseScenario({ name, text, sha256: '' });
  if (!parsed.ok) throw new Error('the scenario is not valid');
  return createOverviewBuilder(parsed.scenario, 1);
}

it('lists the properties that have been checked by then', () => {
  const builder = overviewOf('holding', 1e6);
  const safety = ['exception', 'halted', 'few', 'kept'];
  expect(builder.advance(1).rules.map(({ name }) => name)).toEqual(safety);
  const { rules, unchecked = [] } = builder.advance(1e6);
  expect([...rules.map(({ name }) => name), ...unchecked.map(({ property }) => property)]).toEqual([...safety, 'fine']);
});

it('shows a violation before the run has ended', () => {
  const { end, violations, rules } = overviewOf('failing', 1).advance(1);
  expect([end, violations.map(({ property }) => property), rules]).toEqual([undefined, ['few'], []]);
});
