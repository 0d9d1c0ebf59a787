/** Every reader of users' files, with a marked secret in the parts that it does not use, against every output. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readScene } from '../../src/host/files/write-playground.ts';
import { openEmbedded } from '../../src/scenario/files/extract.ts';
import type { ScenarioSource } from '../../src/scenario/files/scenario-source.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { loadText } from '../scenario/recording/load-text.ts';
import { SAMPLES } from '../scenario/recording/samples.ts';
import { fivenines, folderWith } from './fivenines.ts';

const SECRET = 'MarkedSecretToken';
const LEAK = /Marked|SecretTok/;

/** A free-text field of each sample that is no JSON. */
const FREE_TEXT = /curl\/8|localhost|shop\.example|wikipedia|jpeg|\b(?:[ouai]1|M1|home|buy)\b|(?<=GET \/)a/g;

function marked(text: string): string {
  if (/^\s*(?:\{|\[\s*\{)/.test(text)) return text.replace('{', `{"token":"${SECRET}",`);
  const replaced = text.replace(FREE_TEXT, SECRET);
  return replaced === text ? `${text}# ${SECRET}\n` : replaced;
}

const replaying = (arrivals: string): string => `name: secrets
duration: 2min
warmup: 0s
runs: 2
services: {web: {kind: pool, instances: 2, serviceTime: 1ms}}
clients: {users: {target: web, arrivals: ${arrivals}}}
`;

const READERS: Record<string, readonly [scenario: string, file: string]> = {
  ...Object.fromEntries(
    Object.entries(SAMPLES).map(([format, [text]]) => [
      format,
      [replaying(`{${loadText(text).recording?.kind}: x.csv}`), marked(text)],
    ]),
  ),
  keys: [replaying('{timestamps: {file: x.csv, time: at, key: user}}'), `user,at\n${SECRET},1\nb,2\n${SECRET},500\n`],
  jobs: [
    `name: secrets
duration: 1min
services: {farm: {kind: batch, scheduler: least-allocated, instances: 2}}
jobs: {all: {target: farm, arrivals: {timestamps: {file: x.csv, time: at, runtime: took}}}}`,
    `at,took,command\n20,2,${SECRET}\n`,
  ],
  incidents: [
    `name: secrets
duration: 1h
services: {bank: {kind: external, outages: {file: x.csv}}}
clients: {users: {target: bank, arrivals: {constant: 1/min}}}`,
    `note,start,end\n${SECRET},2026-03-02 00:10,2026-03-02 00:20\n${SECRET},2026-03-02 00:30,\n`,
  ],
};

const sourceOf = (text: string, file: string): ScenarioSource => ({
  name: 's.yaml',
  text,
  sha256: '',
  readFile: () => openEmbedded(file),
});

describe.each(Object.entries(READERS))('a secret in a file of %s', (_, [scenario, file]) => {
  it('reaches neither the scenario, a warning nor the page, which still plays the same scenario', () => {
    const parsed = parseScenario(sourceOf(scenario, file));
    const read = readScene(sourceOf(scenario, file));
    if (!parsed.ok || !read.ok) throw new Error(JSON.stringify(parsed));
    expect(file).toMatch(LEAK);
    expect(JSON.stringify([parsed, read])).not.toMatch(LEAK);
    const played = parseScenario(sourceOf(scenario, read.scene.files['x.csv']));
    expect(played.ok && played.scenario).toEqual(parsed.scenario);
  });

  it('reaches no message if the file is damaged', () => {
    const after = file.indexOf(SECRET) + SECRET.length;
    const damaged = [
      file.slice(0, after),
      `${file.slice(0, after)}"${file.slice(after)}`,
      `${file}${SECRET}\n`,
      `${file}${SECRET},${SECRET}\n`,
    ];
    for (const text of damaged) expect(JSON.stringify(parseScenario(sourceOf(scenario, text)))).not.toMatch(LEAK);
  });
});

it('refuses other options for a file in a page', () => {
  const [scenario, file] = READERS.keys;
  const read = readScene(sourceOf(scenario, file));
  const edited = parseScenario(sourceOf(scenario.replace(', key: user', ''), read.ok ? read.scene.files['x.csv'] : ''));
  expect(!edited.ok && edited.problems[0].message).toContain('keep its options');
});

const history = (...events: readonly object[]): string =>
  events.map((event) => JSON.stringify({ ...event, header: SECRET, error: SECRET })).join('\n');

it.each([
  ['run s.yaml --out out --trace out/trace.json', READERS.otlp[1], 0],
  ['compare s.yaml --vary services.web.instances=1,2 --out out', READERS.otlp[1], 0],
  ['play s.yaml --out out/play.html', READERS.har[1], 0],
  ['validate s.yaml', READERS.otlp[1], 0],
  ['load x.csv', READERS.otlp[1], 0],
  ['load x.csv --json', READERS.envoy[1], 0],
  ['load x.csv --where url=/b', `time,url\n2026-03-02 09:30:00,/a?token=${SECRET}\n`, 2],
  [
    'linearizable x.csv --model register --html out.html',
    history({ process: 0, type: 'invoke', f: 'read' }, { process: 0, type: 'ok', f: 'read', value: 1 }),
    1,
  ],
  [
    'linearizable x.csv --model register --json',
    history({ process: 0, type: 'invoke', f: 'read' }, { process: 0, type: 'ok', f: 'read', value: 1 }),
    1,
  ],
  ['isolation x.csv --json', history({ process: 0, type: 'ok', value: [['r', 'a', [1]]] }), 1],
  ['isolation x.csv --html out.html', history({ process: 0, type: 'ok', value: [['r', 'a', [1]]] }), 1],
  ['isolation x.csv', `{:process 0 :type :ok :header "${SECRET}" :value [[:append 1 1]}`, 2],
  ['isolation x.csv --json', history({ process: 0, type: 'okay', value: [] }), 2],
  ['linearizable x.csv', history({ process: 0, type: 'ok', f: 'read' }), 2],
  ['linearizable x.csv --json', `token=${SECRET}`, 2],
])('`%s` prints and writes no secret', (command, file, status) => {
  const cwd = folderWith({ 's.yaml': READERS.otlp[0], 'x.csv': file });
  const finished = fivenines(command.split(' '), { cwd, page: true });
  expect(finished.status, finished.stderr).toBe(status);
  expect(finished.stdout + finished.stderr).not.toMatch(LEAK);
  const leaking = readdirSync(cwd, { recursive: true, encoding: 'utf8' }).filter(
    (name) => statSync(join(cwd, name)).isFile() && readFileSync(join(cwd, name), 'utf8').includes(SECRET),
  );
  expect(leaking).toEqual(['x.csv']);
});
