/** Traces of real runs: what an arrow belongs to, and what a part of a run shows. */
import { describe, expect, it } from 'vitest';
import { SECOND } from '../../../src/core/time.ts';
import type { Observation, ObservationKind } from '../../../src/engine/kernel/observation.ts';
import { createPerfetto } from '../../../src/report/trace/perfetto.ts';
import { createJsonLines, type TraceFormat, type TraceWindow } from '../../../src/report/trace/trace-format.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import { scenarioSource } from '../../scenario/read-scenario.ts';
import { bindArrows, type ViewedEvent } from './bind-arrows.ts';

const KINDS: readonly ObservationKind[] = ['node', 'fault', 'protocol', 'operation', 'message', 'disk', 'skip'];

function observe(text: string): { readonly nodes: string[]; readonly seen: readonly Observation[] } {
  const parsed = parseScenario(scenarioSource('trace.yaml', text));
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  const seen: Observation[] = [];
  runScenario(parsed.scenario, 1, {
    watch: (trace) => {
      for (const kind of KINDS) trace.subscribe(kind, (observation) => seen.push(observation));
    },
  });
  return { nodes: parsed.scenario.topology.nodes.map(({ name }) => name), seen };
}

const BUSY = observe(`
name: busy
duration: 4s
warmup: 1s
runs: 1
topology: {nodes: 5, links: {same-rack: {latency: 1ms}}, node: {disk: {fsync: 1ms}}}
services: {store: {kind: replicated-store, consensus: raft}}
clients: {web: {target: store, arrivals: {constant: 50/s}, timeout: 500ms}}
faults: [{crash: leader of store, at: 1s, for: 1500ms}]
`);

const whole = (format: TraceFormat, run: readonly Observation[]): string =>
  format.header() + run.map((observation) => format.observation(observation)).join('') + format.footer();

const eventsOf = ({ nodes, seen }: typeof BUSY, window: TraceWindow = {}): ViewedEvent[] =>
  (JSON.parse(whole(createPerfetto({ nodes, window }), seen)) as { traceEvents: ViewedEvent[] }).traceEvents;

const linesOf = ({ seen }: typeof BUSY, window: TraceWindow = {}): string[] =>
  whole(createJsonLines({ window }), seen).split('\n').slice(0, -1);

describe('arrows', () => {
  const events = eventsOf(BUSY);

  it.each(['slices first', 'as written'] as const)('belong to the slice of their own message (%s)', (order) => {
    const bound = bindArrows(events, order);
    const wrong = bound.filter(({ arrow, slice }) => {
      const name = `${arrow.ph === 's' ? 'send' : 'deliver'} ${arrow.name}`;
      return slice?.args?.id !== arrow.id || slice?.name !== name;
    });
    expect(wrong).toEqual([]);
    expect(bound.length).toBeGreaterThan(1000);
  });

  it('lie in one slice only, though many messages leave in one microsecond', () => {
    const slices = new Map<string, ViewedEvent[]>();
    const placeOf = ({ pid, tid }: ViewedEvent): string => `${pid}/${tid}`;
    for (const event of events.filter(({ ph, name }) => ph === 'X' && /^(send|deliver) /.test(name)))
      slices.set(placeOf(event), [...(slices.get(placeOf(event)) ?? []), event]);
    const starts = events.filter(({ ph }) => ph === 's');
    for (const { id, ts, ...event } of starts) {
      const around = (slices.get(placeOf(event as ViewedEvent)) ?? []).filter(
        (slice) => slice.ts <= ts && ts <= slice.ts + (slice.dur ?? 0),
      );
      expect(around.map(({ args }) => args?.id)).toEqual([id]);
    }
    const instants = new Set(starts.map(({ pid, ts }) => `${pid} ${ts}`));
    expect(instants.size).toBeLessThan(0.8 * starts.length);
  });
});

/** Slices, asynchronous ones put together again, as `pid/tid name from–to`. */
function slicesOf(events: readonly ViewedEvent[]): string[] {
  const begun = new Map<string, ViewedEvent>();
  const slices: string[] = [];
  const add = ({ pid, tid, name, ts }: ViewedEvent, end: number) => slices.push(`${pid}/${tid} ${name} ${ts}–${end}`);
  for (const event of events) {
    if (event.ph === 'X') add(event, event.ts + (event.dur ?? 0));
    if (event.ph === 'b') begun.set(`${event.id}`, event);
    const beginning = event.ph === 'e' ? begun.get(`${event.id}`) : undefined;
    if (beginning !== undefined) add(beginning, event.ts);
  }
  return slices.sort();
}

describe('a window', () => {
  const window = { from: 1.4 * SECOND, to: 2.1 * SECOND };

  it('has the lines of the whole trace that lie in it', () => {
    const within = BUSY.seen.filter(({ time }) => time >= window.from && time < window.to);
    expect(linesOf(BUSY, window)).toEqual(within.map((observation) => JSON.stringify(observation)));
    expect(within.length).toBeGreaterThan(100);
  });

  it('shows what the whole trace shows there, cut off at its ends', () => {
    // Of the whole trace times count from the start of the warm-up.
    const shift = -BUSY.seen[0].time;
    const clipped = eventsOf(BUSY).map((event) => {
      const ts = Math.max(event.ts - shift, window.from);
      return { ...event, ts, dur: event.dur && Math.min(event.ts - shift + event.dur, window.to) - ts };
    });
    const late = (text: string): boolean => {
      const [from, to] = (text.split(' ').at(-1) ?? '').split('–').map(Number);
      return from < window.to && to >= window.from && !(to === window.from && from === to);
    };
    const expected = slicesOf(clipped)
      .map((text) => text.replace(/–(\d+(\.\d+)?)$/, (_, end) => `–${Math.min(Number(end), window.to)}`))
      .filter(late);
    expect(slicesOf(eventsOf(BUSY, window))).toEqual(expected);
    expect(expected.some((text) => text.includes(' down 1400000–2100000'))).toBe(true);
  });

  it('names every process and thread that it draws on', () => {
    const events = eventsOf(BUSY, window);
    const named = new Set(events.filter(({ name }) => name === 'thread_name').map(({ pid, tid }) => `${pid}/${tid}`));
    const drawn = events.filter(({ ph, pid }) => pid > 1 && ['X', 'b', 'i'].includes(ph));
    for (const { pid, tid } of drawn) expect(named).toContain(`${pid}/${tid}`);
  });

  it('that nothing falls into is a whole trace all the same', () => {
    const events = eventsOf(BUSY, { from: 100 * SECOND, to: 101 * SECOND });
    expect(events.filter(({ ph }) => ph === 'X').every(({ dur }) => dur === 0)).toBe(true);
    expect(linesOf(BUSY, { from: 100 * SECOND })).toEqual([]);
  });
});

describe('skipped time', () => {
  const calm = observe(`
name: calm
duration: 1h
runs: 1
topology: {nodes: 3}
services: {store: {kind: replicated-store, consensus: raft}}
clients: {probes: {kind: probe, target: store, every: 1s}}
`);
  const skips = calm.seen.filter((observation) => observation.kind === 'skip');

  it('is drawn as long as it was', () => {
    const shift = -calm.seen[0].time;
    const drawn = eventsOf(calm).filter(({ name }) => name === 'idle, skipped');
    expect(drawn.map(({ ts, dur = 0 }) => [ts - shift, ts - shift + dur])).toEqual(
      skips.map(({ from, time }) => [from, time]),
    );
    expect(skips.length).toBeGreaterThan(0);
  });

  it('is all there is of a window within it', () => {
    const [{ from }] = skips;
    const window = { from: from + 10 * SECOND, to: from + 20 * SECOND };
    const [line, ...others] = linesOf(calm, window);
    expect(JSON.parse(line)).toMatchObject({ kind: 'skip', from });
    expect(others).toEqual([]);
    const drawn = eventsOf(calm, window).filter(({ name }) => name === 'idle, skipped');
    expect(drawn).toMatchObject([{ ts: window.from, dur: 10 * SECOND }]);
  });
});

describe('a trace that ends early', () => {
  it('says so in its own way', () => {
    const { nodes, seen } = BUSY;
    const cut = (format: TraceFormat): string =>
      format.header() +
      seen
        .slice(0, 500)
        .map((one) => format.observation(one))
        .join('') +
      format.footer('it is full');
    const { time } = seen[499];
    expect(JSON.parse(cut(createJsonLines()).trim().split('\n').at(-1) ?? '')).toEqual({
      kind: 'end',
      time,
      reason: 'it is full',
    });
    const events = (JSON.parse(cut(createPerfetto({ nodes }))) as { traceEvents: ViewedEvent[] }).traceEvents;
    expect(events.find(({ name }) => name === 'the trace ends here: it is full')).toMatchObject({
      ph: 'i',
      s: 'g',
      ts: time - seen[0].time,
    });
  });
});
