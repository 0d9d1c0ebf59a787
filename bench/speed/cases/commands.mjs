/** The commands of a store with five replicas, as `fivenines run` simulates them. */
import { readFileSync } from 'node:fs';
import { parseScenario, runScenario } from '../library.mjs';
import { seconds } from '../seconds.mjs';

/** The rate of the scenario's client. */
const COMMANDS_PER_SECOND = 1000;

export function run({ replication, keys, duration, latency }) {
  const text = readFileSync(new URL('../scenarios/store-commands.yaml', import.meta.url), 'utf8');
  const overrides = [
    ['services.store.replication', replication],
    ['clients.users.keys.uniform', String(keys)],
    ['duration', `${duration}s`],
    ...(latency === undefined ? [] : [['topology.links.same-rack.latency', latency]]),
  ];
  const parsed = parseScenario({ name: 'store-commands.yaml', text }, { overrides });
  if (!parsed.ok) throw new Error(parsed.problems[0].message);
  const taken = seconds(() => runScenario(parsed.scenario, 42, { skip: false }));
  const commands = (COMMANDS_PER_SECOND * (parsed.scenario.warmup + parsed.scenario.duration)) / 1e6;
  return { seconds: taken, commands, peakMebibytes: process.resourceUsage().maxRSS / 1024 };
}
