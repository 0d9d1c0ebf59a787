import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { type OpenedLink, readLabLink, writeLabLink } from '../../src/playground/lab/lab-link.ts';
import { axesOf } from '../../src/playground/lab/lab-state.ts';
import { readLab } from '../../src/playground/lab/read-lab.ts';
import '../../src/service-kinds/registry.ts';

interface ReleasedLink {
  readonly release: string;
  readonly file: string;
  readonly link: string;
}

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8');
const shipped = (file: string): string => read(`../../scenarios/labs/${file}`);
/** Each was written by the code of its release, with what it meant there. */
const RELEASED: readonly ReleasedLink[] = JSON.parse(read('released-links.json'));

const sceneOf = (text: string) => ({ text, lab: readLab({ name: 'lab.yaml', text, sha256: '' }).lab!.spec });
const open = (link: string, ...texts: string[]): OpenedLink =>
  readLabLink(new URLSearchParams(link.slice(1)), texts.map(sceneOf));

function meaningOf({ lab }: OpenedLink) {
  const { spec, state } = lab!;
  const [{ values, names = values }] = axesOf(spec);
  return {
    controls: (spec.controls ?? []).map((control, i) => `${control.path}: ${control.values[state.set[i]]}`),
    leftOut: state.off.map((off) => names[Number(off.split('.')[1])]),
    guess: spec.prediction?.choices[state.guess ?? -1],
  };
}

const LAB = `name: lab
services: {web: {kind: pool, instances: 3, serviceTime: 1ms}}
clients: {users: {target: web, arrivals: {poisson: 10/s}, timeout: 1s}}
duration: 10s
compare:
  vary: {services.web.balancer: [random, round-robin, power-of-two]}
  controls: {clients.users.timeout: [1s, 2s, 3s]}
  prediction: {question: Which is best?, choices: [random, power-of-two], answer: power-of-two}`;

describe('a link of an earlier release', () => {
  it.each(RELEASED)(
    '$release $file means the same after a change of the text, and at another place in the page',
    (each) => {
      const { release: _, file, link, ...meaning } = each;
      const opened = open(link, LAB, `# A new comment\n${shipped(file)}`);
      expect([opened.lab?.index, opened.notice, meaningOf(opened)]).toEqual([1, undefined, meaning]);
    },
  );

  it('is not applied to another lab whose lists are as long', () => {
    const { link } = RELEASED.find(({ file }) => file === '8-retry-storm.yaml')!;
    const opened = open(link.replace(/set=.*/, 'set=2'), LAB);
    expect([opened.lab?.state.set, opened.notice]).toEqual([[0], expect.stringContaining('another lab')]);
  });

  it('is applied with a notice if no release shipped its text', () => {
    const opened = open('#lab=0&of=unknown&set=2', LAB);
    expect([opened.lab?.state.set, opened.notice]).toEqual([[2], expect.stringContaining('check that')]);
  });
});

describe('a link', () => {
  const link = writeLabLink(0, LAB, sceneOf(LAB).lab, { set: [2], off: ['0.1'], guess: 1 });
  const all = { controls: ['clients.users.timeout: 3s'], leftOut: ['round-robin'], guess: 'power-of-two' };
  const initial = ['clients.users.timeout: 1s'];

  it.each([
    ['instances: 3', 'instances: 4'],
    ['Which is best?', 'Which is fastest?'],
    ['[1s, 2s,', '[1000ms, 2s,'],
  ])('opens after %s has become %s', (before, after) => {
    const opened = open(link, LAB.replace(before, after));
    expect([opened.notice, meaningOf(opened)]).toEqual([undefined, all]);
  });

  it.each([
    ['[1s, 2s, 3s]', '[1s, 3s, 5s]', 'the controls', { controls: initial }],
    ['[random, round-robin,', '[round-robin, random,', 'the choice of variants', { leftOut: [] }],
    ['[random, power-of-two]', '[power-of-two, random]', 'the prediction', { guess: undefined }],
  ])('after %s has become %s leaves out only %s, and says so', (before, after, what, reset) => {
    const opened = open(link, LAB.replace(before, after));
    expect([opened.notice, meaningOf(opened)]).toEqual([expect.stringContaining(`: ${what}.`), { ...all, ...reset }]);
  });

  it('is refused if it is damaged, or if the page has no lab', () => {
    expect(open(link.replace('set=2', 'set=9'), LAB).notice).toContain('damaged');
    expect(readLabLink(new URLSearchParams(link.slice(1)), [{ text: '' }]).lab).toBeUndefined();
  });
});
