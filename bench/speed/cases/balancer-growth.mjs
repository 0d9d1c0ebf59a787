/** A run of `two-tiers.yaml` with a balancer. Its callers, requests and crashes are in proportion to its servers. */
import { readFileSync } from 'node:fs';
import { parse, stringify } from 'yaml';
import { parseScenario, runScenario } from '../library.mjs';
import { seconds } from '../seconds.mjs';

export function run({ balancer, servers }) {
  const file = parse(readFileSync(new URL('../scenarios/two-tiers.yaml', import.meta.url), 'utf8'));
  file.services.web.instances = servers;
  Object.assign(file.services.api, { instances: servers, balancer });
  file.clients.users.arrivals.poisson = `${2 * servers}/s`;
  const parsed = parseScenario({ name: 'two-tiers.yaml', text: stringify(file) });
  if (!parsed.ok) throw new Error(parsed.problems[0].message);
  let events = 0;
  const taken = seconds(() => {
    ({ events } = runScenario(parsed.scenario, 1));
  });
  return { seconds: taken, events };
}
