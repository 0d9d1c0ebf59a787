/** What a reader has written in a lab, in the browser's storage. Stored code is only ever shown: it runs when the reader runs it. */
import type { FunctionName } from '../../../algorithms/one-function/one-function.ts';
import type { Scene } from '../../embedded-data.ts';
import { hashOf } from '../../text-hash.ts';

const FORMAT = 1;

export type SavedWork = { readonly [Part in FunctionName | 'rule' | 'scenario']?: string };

const PARTS = ['pick', 'scale', 'evict', 'rule', 'scenario'] as const;

type LabOfWork = Pick<Scene, 'name' | 'title' | 'text'>;

/** For browsers that deny storage: the work then lasts as long as the page. */
const inMemory = new Map<string, string>();

/** Code outlives a new version of the lab's file. An edit of the scenario belongs to one version. */
const keyOf = ({ name, title }: LabOfWork): string => `fivenines/lab/${name}/${title}`;

export function readWork(scene: LabOfWork): SavedWork {
  try {
    const saved = JSON.parse(inMemory.get(keyOf(scene)) ?? localStorage.getItem(keyOf(scene)) ?? '{}');
    const isUsable = (part: string): boolean =>
      typeof saved[part] === 'string' && (part !== 'scenario' || saved.of === hashOf(scene.text));
    return saved.format === FORMAT ? Object.fromEntries(PARTS.filter(isUsable).map((part) => [part, saved[part]])) : {};
  } catch {
    return {};
  }
}

/** False if the work will not survive a reload. */
export function saveWork(scene: LabOfWork, change: SavedWork): boolean {
  const json = JSON.stringify({ ...readWork(scene), ...change, format: FORMAT, of: hashOf(scene.text) });
  try {
    localStorage.setItem(keyOf(scene), json);
    inMemory.delete(keyOf(scene));
    return true;
  } catch {
    inMemory.set(keyOf(scene), json);
    return false;
  }
}
