/** A scenario file as `fivenines run` runs it, one seed, for so many simulated seconds. */
import { readFileSync } from 'node:fs';
import { parseScenario, runScenario } from '../library.mjs';
import { seconds } from '../seconds.mjs';

export function run({ file, duration, skip }) {
  const text = readFileSync(new URL(`../../../${file}`, import.meta.url), 'utf8');
  const parsed = parseScenario({ name: file, text });
  if (!parsed.ok) throw new Error(parsed.problems[0].message);
  const scenario = { ...parsed.scenario, duration: duration * 1e6 };
  let result;
  const taken = seconds(() => {
    result = runScenario(scenario, 42, { skip });
  });
  const { events, skippedSeconds, fingerprint } = result;
  const peakMebibytes = process.resourceUsage().maxRSS / 1024;
  return { seconds: taken, peakMebibytes, events, simulatedSeconds: duration, skippedSeconds, fingerprint };
}
