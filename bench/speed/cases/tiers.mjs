/**
 * Ten services on 100 machines at 1,000 requests a second, with every request simulated. `seconds` is the CPU time of a whole run,
 * after a shorter one has warmed the compiler up.
 */
import { readFileSync } from 'node:fs';
import { parseScenario, runScenario } from '../../../dist/program/fivenines.js';

const RATE = 1000;
const YEAR = readFileSync(new URL('../scenarios/ten-services.yaml', import.meta.url), 'utf8');

export function run({ duration }) {
  const simulate = (length) => {
    const text = YEAR.replace('duration: 1y', `duration: ${length}s\nwarmup: 0s`);
    const parsed = parseScenario({ name: 'ten-services.yaml', text });
    if (!parsed.ok) throw new Error(parsed.problems[0].message);
    return runScenario(parsed.scenario, 1, { skip: false });
  };
  simulate(duration / 2);
  const before = process.cpuUsage();
  const { events } = simulate(duration);
  const { user, system } = process.cpuUsage(before);
  return { seconds: (user + system) / 1e6, events, requests: RATE * duration };
}
