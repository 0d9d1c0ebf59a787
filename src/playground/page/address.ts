/** The address of a moment: a scene or a whole text, a seed and the number of an event. What is after the # stays on the machine. */
import type { Scene } from '../embedded-data.ts';
import type { PlayedScenario } from '../engine/worker.ts';
import type { Show, StartAt } from './show.ts';

const toBase64 = (bytes: Uint8Array): string =>
  btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '');

const fromBase64 = (text: string): Uint8Array<ArrayBuffer> =>
  Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), (character) => character.charCodeAt(0));

async function through(
  bytes: Uint8Array<ArrayBuffer>,
  change: CompressionStream | DecompressionStream,
): Promise<Uint8Array<ArrayBuffer>> {
  return new Uint8Array(await new Response(new Blob([bytes]).stream().pipeThrough(change)).arrayBuffer());
}

/** `#scene=2&seed=1&event=1234`, with the text if it is not the scene's any more. */
export async function addressOf(show: Show, scenes: readonly Scene[], scene: number): Promise<string> {
  const { script, opened } = show.current!;
  const parts = new URLSearchParams({
    scene: String(scene),
    seed: String(opened.seed),
    event: String(show.moment.event),
  });
  if (script.text !== scenes[scene].text) {
    const packed = await through(new TextEncoder().encode(script.text), new CompressionStream('deflate-raw'));
    parts.set('text', toBase64(packed));
  }
  return `#${parts}`;
}

export interface Addressed {
  readonly scene: number;
  readonly script: PlayedScenario;
  readonly at: StartAt;
}

/** undefined for no address, or one of another page. */
export async function readAddress(hash: string, scenes: readonly Scene[]): Promise<Addressed | undefined> {
  const parts = new URLSearchParams(hash.slice(1));
  const number = (name: string): number | undefined => {
    const value = Number(parts.get(name) ?? Number.NaN);
    return Number.isFinite(value) ? value : undefined;
  };
  const index = number('scene') ?? (scenes.length === 1 && hash.length > 1 ? 0 : undefined);
  const scene = index === undefined ? undefined : scenes[index];
  if (index === undefined || scene === undefined) return undefined;
  const seconds = number('time');
  const [seed, event] = [number('seed'), number('event')];
  const at: StartAt = {
    ...(seed === undefined ? {} : { seed }),
    ...(event === undefined ? {} : { event }),
    ...(seconds === undefined ? {} : { time: seconds * 1e6 }),
  };
  const packed = parts.get('text');
  try {
    const text =
      packed === null
        ? scene.text
        : new TextDecoder().decode(await through(fromBase64(packed), new DecompressionStream('deflate-raw')));
    return { scene: index, script: { ...scene, text }, at };
  } catch {
    return undefined;
  }
}
