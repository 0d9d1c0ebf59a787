import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createContext, runInContext } from 'node:vm';
import { gunzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { fivenines, PROJECT, temporaryFolder } from './fivenines.ts';

const SCENE = join(PROJECT, 'scenarios/scenes/01-first-election.yaml');
const cwd = temporaryFolder();

/** What a page carries. */
const carriedBy = (file: string) =>
  JSON.parse(/<script type="application\/json" id="carried">(.*?)<\/script>/s.exec(readFileSync(file, 'utf8'))![1]);

describe('fivenines play', () => {
  it('writes a page with the scenario in it, and says how to open it', () => {
    const { status, stdout, stderr } = fivenines(['play', SCENE, '--seed', '5', '--at', '2.5s'], { cwd });
    expect(stderr).toBe('');
    expect(status).toBe(0);
    const file = join(cwd, 'reports/play/01-first-election/index.html');
    expect(stdout).toMatch(
      /^Written {3}reports\/play\/01-first-election\/index.html\nOpen {6}file:\/\/\S+\/index.html\n$/,
    );
    const { scenes, start } = carriedBy(file);
    expect(start).toEqual({ seed: 5, time: 2_500_000 });
    expect(scenes).toHaveLength(1);
    expect(scenes[0]).toMatchObject({ name: '01-first-election.yaml', text: readFileSync(SCENE, 'utf8') });
  });

  it('has scenes to choose from where no file is named', () => {
    const { status } = fivenines(['play', '--out', 'scenes'], { cwd });
    expect(status).toBe(0);
    const { scenes } = carriedBy(join(cwd, 'scenes/index.html'));
    expect(scenes.length).toBeGreaterThanOrEqual(10);
    expect(scenes[0].title).toBe('The first election');
    expect(JSON.stringify(scenes)).not.toContain(PROJECT);
  });

  it('puts plug-ins into the engine of the page', () => {
    const plugin = join(PROJECT, 'examples/your-own-protocol/view-log.js');
    const text = readFileSync(SCENE, 'utf8').replace(/consensus: raft.*/, 'consensus: view-log}');
    writeFileSync(join(cwd, 'own.yaml'), text);
    const { status, stderr } = fivenines(['play', 'own.yaml', '--plugin', plugin], { cwd });
    expect(stderr).toBe('');
    expect(status).toBe(0);
    const replies: { id?: number; answer?: { ok?: boolean; fingerprints?: string[] } }[] = [];
    const worker = { postMessage: (reply: (typeof replies)[number]) => replies.push(reply) } as Record<string, unknown>;
    // As a worker has it: a classic script whose global object takes and sends messages.
    const { engine, scenes } = carriedBy(join(cwd, 'reports/play/own/index.html'));
    const context = createContext(Object.assign(worker, { globalThis: worker, performance, TextEncoder, console }));
    runInContext(gunzipSync(Buffer.from(engine, 'base64')).toString(), context);
    const ask = worker.onmessage as (event: object) => void;
    ask({ data: { id: 1, ask: 'open', with: [scenes[0]] } });
    ask({ data: { id: 2, ask: 'record', with: [0] } });
    const answerTo = (id: number) => replies.find((reply) => reply.id === id)?.answer;
    expect(answerTo(1)?.ok).toBe(true);
    expect(answerTo(2)?.fingerprints?.length).toBeGreaterThan(100);
  });

  it.each([
    [['play', 'nowhere.yaml'], /nowhere.yaml: /],
    [['play', SCENE, '--at', 'noon'], /--at: /],
    [['play', SCENE, '--seed', 'x'], /--seed takes a whole number/],
    [['play', '--at', '1s'], /--at requires a scenario file/],
    [['play', SCENE, '--out', ''], /--out takes a folder name/],
  ])('%j: exits with 2 and writes nothing', (args, message) => {
    const folder = temporaryFolder();
    const { status, stderr } = fivenines(args, { cwd: folder });
    expect(status).toBe(2);
    expect(stderr).toMatch(message);
    expect(existsSync(join(folder, 'reports'))).toBe(false);
  });
});
