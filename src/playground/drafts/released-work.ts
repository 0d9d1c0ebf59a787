/** Reads the work that pages up to release 0.9.0 have stored: all texts of a lab under the key `fivenines/lab/NAME/TITLE`. */
import type { DraftVersion } from './version-store.ts';

const PARTS = ['pick', 'scale', 'evict', 'rule', 'scenario'];

export function readReleasedWork(key: string, saved: Readonly<Record<string, unknown>>): DraftVersion[] {
  const [, name, title] = /^fivenines\/lab\/([^/]*)\/(.*)$/s.exec(key) ?? [];
  if (name === undefined || saved.format !== 1) return [];
  return PARTS.flatMap((part) => {
    const text = saved[part];
    return typeof text === 'string' ? { key, part, name, title, of: String(saved.of), time: 0, text } : [];
  });
}
