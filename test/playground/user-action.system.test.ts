/** User actions are lines of the scenario. They do not change the past, and the command line replays the same run. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { findClockAdvance } from '../../src/playground/engine/find-clock-advance.ts';
import { openRecorder } from '../../src/playground/engine/recorder.ts';
import { layoutOf } from '../../src/playground/engine/run-layout.ts';
import type { SentMessage, TraceSegment } from '../../src/playground/engine/trace-segment.ts';
import { addAction, type UserAction } from '../../src/playground/engine/user-action.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import type { Scenario } from '../../src/scenario/scenario.ts';
import { PROJECT } from '../cli/fivenines.ts';

const text = readFileSync(join(PROJECT, 'scenarios/scenes/03-log-repair.yaml'), 'utf8');

function scenarioOf(written: string): Scenario {
  const parsed = parseScenario({ name: 'played', text: written, sha256: '' });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return parsed.scenario;
}

function filmOf(written: string): TraceSegment {
  const scenario = scenarioOf(written);
  return openRecorder(scenario, scenario.seed).record(0);
}

function filmAfter(action: UserAction, scenario = text): { readonly reel: TraceSegment; readonly text: string } {
  const edited = addAction(scenario, action);
  if (!edited.ok) throw new Error(edited.message);
  expect(edited.text).toContain(edited.line);
  return { reel: filmOf(edited.text), text: edited.text };
}

const written = filmOf(text);

/** What was on the way and when, up to `time`. */
const messagesBefore = ({ flights }: TraceSegment, time: number, scenario = text) => {
  const { machines } = layoutOf(scenarioOf(scenario)).layout;
  return flights
    .filter(({ sent }) => sent < time)
    .map(({ kind, from, to, sent, text: fields }) => {
      // Operations have numbers after the process that asks, which one more machine changes.
      const told = fields.replace(/\d{7,}/g, 'n');
      return [kind, machines[from].name, machines[to].name, sent, told];
    });
};

const AT = 2_684_722;

describe('a user action', () => {
  const vote = written.flights.find(({ kind }) => kind === 'raft/vote-response')!;
  const machines = layoutOf(scenarioOf(text)).layout.machines.map(({ name }) => name);
  const meansOf = ({ from, to, kind, before, sent }: SentMessage) => ({
    from: machines[from],
    to: machines[to],
    kind,
    before,
    at: sent,
  });
  const means = meansOf(vote);
  const findAgain = ({ flights }: TraceSegment, { kind, from, to, sent }: SentMessage): SentMessage =>
    flights.find((one) => one.kind === kind && one.from === from && one.to === to && one.sent === sent)!;

  it.each<UserAction>([
    { do: 'crash', machine: 'n2', at: AT },
    { do: 'pause', machine: 'n2', at: AT },
    { do: 'isolate', machine: 'n2', at: AT },
    { do: 'clock-rush', machine: 'n2', by: 1_000_000, at: AT },
    { do: 'add-replica', store: 'store', machine: 'n4', at: AT },
    { do: 'write', store: 'store', key: 'x', via: 'n1', at: AT },
    { do: 'read', store: 'store', key: 'x', at: AT },
  ])('changes nothing before it, and something after it: $do', (action) => {
    const { reel: segment, text: now } = filmAfter(action);
    expect(messagesBefore(segment, AT, now)).toEqual(messagesBefore(written, AT));
    expect(messagesBefore(segment, Infinity, now)).not.toEqual(messagesBefore(written, Infinity));
  });

  it('is undone by the name of its fault', () => {
    const crashed = filmAfter({ do: 'crash', machine: 'n2', at: AT });
    const { name } = crashed.reel.faultState.at(-1)!.value.faults.find(({ kind }) => kind === 'crash')!;
    const { reel: segment } = filmAfter({ do: 'heal', fault: name, at: AT + 1_000_000 }, crashed.text);
    expect(segment.views[1].map(({ value }) => value.power).filter((power, i, all) => power !== all[i - 1])).toEqual([
      'up',
      'down',
      'up',
    ]);
  });

  it('loses the very message that was meant', () => {
    const { reel: segment } = filmAfter({ do: 'drop', ...means });
    const lost = segment.flights.filter((flight) => flight.lost === 'tampered');
    expect(lost).toHaveLength(1);
    expect(lost[0]).toMatchObject({ kind: vote.kind, from: vote.from, to: vote.to, sent: vote.sent });
  });

  it('holds up the very message that was meant', () => {
    const { reel: segment } = filmAfter({ do: 'hold', ...means, by: 100_000 });
    expect(findAgain(segment, vote).ended! - vote.ended!).toBe(100_000);
  });

  it('delivers a message early, also one that was held before, and then says so in the same line', () => {
    const held = filmAfter({ do: 'hold', ...means });
    expect(findAgain(held.reel, vote).ended).toBeUndefined();
    const { reel: segment, text: now } = filmAfter({ do: 'deliver', ...means, by: 1000 }, held.text);
    // Its receiver then needs a few microseconds to read it.
    expect(Math.floor((findAgain(segment, vote).ended! - vote.sent) / 100)).toBe(10);
    expect(now.match(/tamper/g)).toHaveLength(1);
  });

  it('reaches what clients send and are told', () => {
    const { layout } = layoutOf(scenarioOf(text));
    const isClient = (place: number): boolean => !layout.machines[place].isServer;
    const request = written.flights.find(({ from }) => isClient(from))!;
    const answer = written.flights.find(({ to }) => isClient(to))!;
    for (const message of [request, answer]) {
      const { reel: segment } = filmAfter({ do: 'drop', ...meansOf(message) });
      expect(findAgain(segment, message).lost).toBe('tampered');
    }
  });

  it('lets a timer of a replica go off, however long it would have waited', () => {
    const scenario = scenarioOf(text);
    const roleOf = (changes: TraceSegment['views'][number], time: number) =>
      changes.findLast(({ event }) => written.times[event] < time)!.value.parts[0].state;
    const place = written.views.findIndex((changes) => roleOf(changes, AT) === 'follower');
    const by = findClockAdvance(scenario, scenario.seed, AT, place)!;
    const { reel: segment } = filmAfter({ do: 'clock-rush', machine: machines[place], by, at: AT });
    const { value } = segment.views[place].findLast(({ event }) => segment.times[event] <= AT)!;
    expect(value.parts[0].state).toBe('pre-candidate');
  });

  it('takes in a replica that was not there', () => {
    const { reel: segment, text: now } = filmAfter({ do: 'add-replica', store: 'store', machine: 'n4', at: AT });
    const [first, last] = [segment.views[3][0], segment.views[3].at(-1)!].map(({ value }) => value.parts[0]);
    expect([first.votes, last.votes]).toEqual([false, true]);
    expect(last.log).toEqual(segment.views[0].at(-1)!.value.parts[0].log);
    const another = filmAfter({ do: 'add-replica', store: 'store', machine: 'n5', at: AT + 1_000_000 }, now);
    expect(another.reel.views[4].at(-1)!.value.parts[0].votes).toBe(true);
  });

  it.each([
    ['zones', 'topology: {zones: {a: {nodes: 2}, b: {nodes: 1}}}', 'b: {nodes: 2}'],
    ['regions', 'topology:\n  regions:\n    eu: {zones: {a: {racks: {r1: {nodes: 3}}}}}', 'r1: {nodes: 4}'],
  ])('finds the place of another machine in %s', (_, topology, found) => {
    const edited = addAction(`${topology}\nservices: {s: {kind: replicated-store}}\n`, {
      do: 'add-replica',
      store: 's',
      machine: 'n4',
      at: 5,
    });
    expect(edited.ok && edited.text).toContain(found);
    expect(edited.ok && edited.text).toContain('spares: n4');
  });

  it.each([
    ['no faults and no clients', 'name: A\nservices: {}'],
    ['a list at the margin', 'faults:\n- {crash: n1, at: 1s} # first\nname: A\n'],
    ['a list in brackets', 'faults: [{crash: n1, at: 1s}, ]\nname: A'],
    ['an empty list', 'faults: []\n'],
    ['a block at the end, without a newline', 'faults:\n  - crash: n1\n    at: 1s'],
    ['clients of its own', 'clients:\n  web:\n    target: store\n\n  # others\n  more: {target: store}\nname: A\n'],
    ['clients in braces', 'clients: {web: {target: store}}\n'],
  ])('finds its place in a text with %s', async (_, before) => {
    const { parse } = await import('yaml');
    let now = before;
    for (const action of [
      { do: 'crash', machine: 'n9', at: 5_000_000 },
      { do: 'write', store: 'store', key: 'k', at: 6_000_000 },
      { do: 'read', store: 'store', key: 'k', at: 7_000_000 },
    ] satisfies UserAction[]) {
      const edited = addAction(now, action);
      if (!edited.ok) throw new Error(edited.message);
      now = edited.text;
    }
    const [was, is] = [parse(before), parse(now)];
    expect(is.faults).toEqual([...(was.faults ?? []), { crash: 'n9', at: '5s' }]);
    const you = {
      target: 'store',
      operations: [
        { at: '6s', write: 'k', value: 1 },
        { at: '7s', read: 'k' },
      ],
    };
    expect(is.clients).toEqual({ ...was.clients, you });
    expect(now).toContain(before.split('\n')[0].replace(/[\]}\s,]+$/, ''));
  });

  it('cannot be done while the cluster warms up', () => {
    expect(addAction(text, { do: 'crash', machine: 'n1', at: -5 })).toMatchObject({ ok: false });
  });
});
