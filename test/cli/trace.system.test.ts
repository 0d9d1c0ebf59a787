/** What `run --trace` writes, how much of it, and what it says of that. */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { createTrace } from '../../src/engine/kernel/trace.ts';
import { openTraceFile, type TraceRequest } from '../../src/host/files/trace-file.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runScenario } from '../../src/simulation/run-scenario.ts';
import { scenarioSource } from '../scenario/read-scenario.ts';
import { fivenines, folderWith, SMALL, temporaryFolder } from './fivenines.ts';

const parsed = parseScenario(scenarioSource('small.yaml', SMALL));
if (!parsed.ok) throw new Error('the small scenario cannot be read');
const { scenario } = parsed;

function write(request: Omit<TraceRequest, 'file'>, name = 't.jsonl') {
  const file = join(temporaryFolder(), name);
  const foreseen: number[] = [];
  const traced = openTraceFile({ file, ...request }, scenario, (fullAt) => foreseen.push(fullAt));
  const { fingerprint } = runScenario(scenario, 7, { watch: traced.watch }) ?? {};
  const outcome = traced.close();
  return { outcome, foreseen, fingerprint, size: statSync(file).size, text: readFileSync(file, 'utf8') };
}
const linesOf = (text: string): string[] => text.split('\n').slice(0, -1);

describe('a trace file', () => {
  const whole = write({});

  it('that is full ends there, and the next goes on exactly there', () => {
    const limit = Math.round(whole.size / 2.5);
    const lines: string[] = [];
    let from: number | undefined;
    for (let part = 0; part < 4; part++) {
      const { outcome, size, text, foreseen, fingerprint } = write({ limit, window: { from } });
      expect(fingerprint).toBe(whole.fingerprint);
      expect(size).toBeLessThanOrEqual(limit);
      lines.push(...linesOf(text).filter((line) => !line.startsWith('{"kind":"end"')));
      if (outcome.fullAt === undefined) break;
      expect(linesOf(text).at(-1)).toMatch(/"reason":"size limit of .* --trace-from=.* traces the rest"/);
      expect(foreseen).toHaveLength(1);
      expect(foreseen[0]).toBeLessThan(scenario.duration);
      from = outcome.fullAt;
    }
    expect(from).toBeDefined();
    expect(lines).toEqual(linesOf(whole.text));
  });

  it('has alerts and repairs', () => {
    const file = join(temporaryFolder(), 't.jsonl');
    const traced = openTraceFile({ file }, scenario, () => {});
    const trace = createTrace();
    traced.watch(trace);
    trace.publish({ kind: 'alert', time: 1, alert: 'down', service: 'store', change: 'firing', reason: 'silence' });
    trace.publish({ kind: 'repair', time: 2, rule: 'dead', action: 'restart', nodes: [0], change: 'begun' });
    traced.close();
    expect(linesOf(readFileSync(file, 'utf8')).map((line) => JSON.parse(line).kind)).toEqual(['alert', 'repair']);
  });

  it('is as large as its window, and never changes the run', () => {
    const window = { from: 6_000_000, to: 7_000_000 };
    for (const name of ['t.jsonl', 't.json']) {
      const part = write({ window }, name);
      expect(part.fingerprint).toBe(whole.fingerprint);
      expect(part.outcome).toEqual({ fullAt: undefined, isSkipped: false });
      expect(part.size).toBeLessThan(0.1 * whole.size);
    }
  });

  it('in the format of browsers is whole at any limit', () => {
    const { outcome, size, text } = write({ limit: 200_000 }, 't.json');
    expect(size).toBeLessThanOrEqual(200_000);
    expect(outcome.fullAt).toBeLessThan(scenario.duration);
    const { traceEvents } = JSON.parse(text) as { traceEvents: { name: string }[] };
    expect(traceEvents.filter(({ name }) => name.startsWith('the trace ends here: size limit of'))).toHaveLength(1);
  });
});

describe('fivenines run --trace', () => {
  it('says where a trace ends and how to get the rest', () => {
    const cwd = folderWith();
    const args = ['run', 'small.yaml', '--no-report', '--runs', '1', '--trace', 't.json', '--trace-limit', '300kB'];
    const { status, stdout, stderr } = fivenines(args, { cwd });
    expect(status).toBe(0);
    expect(stdout).toMatch(
      /\nTrace {5}t\.json ends at .*, at its size limit of 292\.97 KiB; --trace-from=\S+ traces the rest\n/,
    );
    expect(stderr).toMatch(/^small: the trace will reach its limit of 292\.97 KiB at about .* of simulated time/);
  });

  it('writes the trace of a run that was known already', () => {
    const cwd = folderWith();
    expect(fivenines(['run', 'small.yaml', '--runs', '2'], { cwd }).status).toBe(0);
    const journal = readFileSync(join(cwd, 'reports/small/runs.jsonl'), 'utf8');
    const again = fivenines(['run', 'small.yaml', '--runs', '2', '--resume', '--trace', 't.jsonl'], { cwd });
    expect(again.status).toBe(0);
    expect(existsSync(join(cwd, 't.jsonl'))).toBe(true);
    expect(readFileSync(join(cwd, 'reports/small/runs.jsonl'), 'utf8')).toBe(journal);
  });

  it.each([
    [['--trace-from', '1h'], /--trace-from, --trace-to and --trace-limit require --trace FILE/],
    [['--trace', 't.json', '--trace-from', '1h'], /--trace-from 1h: the run ends at 20s/],
    [['--trace', 't.json', '--trace-from', '3s', '--trace-to', '2s'], /--trace-to 2s is not after --trace-from 3s/],
    [['--trace', 't.json', '--trace-from', '3'], /--trace-from: a duration needs a unit/],
    [['--trace', 't.json', '--trace-limit', '1kB'], /--trace-limit takes at least 64 KiB/],
  ])('%j is refused', (options, message) => {
    const cwd = folderWith();
    const { status, stderr } = fivenines(['run', 'small.yaml', '--no-report', ...options], { cwd });
    expect(status).toBe(2);
    expect(stderr).toMatch(message);
    expect(existsSync(join(cwd, 't.json'))).toBe(false);
  });
});
