/** Years of a scenario file, a seed each, as `fivenines run` simulates them: seconds are those of one year. */
import { readFileSync } from 'node:fs';
import { parseScenario, runScenario } from '../library.mjs';
import { seconds } from '../seconds.mjs';

const YEAR = 365 * 86_400;

export function run({ file, years, yearsPerRun = 1, replace = ['', ''] }) {
  const original = readFileSync(new URL(`../${file}`, import.meta.url), 'utf8');
  if (!original.includes(replace[0])) throw new Error(`${file} lacks the text to replace: ${replace[0]}`);
  const text = original.replace(...replace);
  const parsed = parseScenario({ name: file, text });
  if (!parsed.ok) throw new Error(parsed.problems[0].message);
  const scenario = { ...parsed.scenario, duration: yearsPerRun * YEAR * 1e6 };
  let events = 0;
  let skippedSeconds = 0;
  const fingerprints = [];
  const taken = seconds(() => {
    for (let seed = 1; seed <= years; seed++) {
      const result = runScenario(scenario, seed, { skip: true });
      events += result.events;
      skippedSeconds += result.skippedSeconds;
      fingerprints.push(result.fingerprint);
    }
  });
  return {
    seconds: taken / years / yearsPerRun,
    events: events / years / yearsPerRun,
    simulatedSeconds: YEAR,
    skippedSeconds: skippedSeconds / years / yearsPerRun,
    fingerprints,
    peakMebibytes: process.resourceUsage().maxRSS / 1024,
  };
}
