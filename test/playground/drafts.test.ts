import { describe, expect, it } from 'vitest';
import { EditorDraft } from '../../src/playground/drafts/editor-draft.ts';
import { EARLIER_VERSIONS_MAX } from '../../src/playground/drafts/spare-version.ts';
import { type DraftSubject, type KeyValueStorage, VersionStore } from '../../src/playground/drafts/version-store.ts';

const ORIGINAL = '// Write your rule here.\n';
const WORK = 'export const grantVote = (me, request) => request.term > me.term;\n';

class MemoryStorage implements KeyValueStorage {
  readonly items = new Map<string, string>();
  isFull = false;
  get length(): number {
    return this.items.size;
  }
  key(index: number): string | null {
    return [...this.items.keys()][index] ?? null;
  }
  getItem(key: string): string | null {
    return this.items.get(key) ?? null;
  }
  setItem(key: string, value: string): void {
    if (this.isFull) throw new Error('quota exceeded');
    this.items.set(key, value);
  }
  removeItem(key: string): void {
    this.items.delete(key);
  }
}

/** As a new tab or a reload opens it. */
const open = (storage: MemoryStorage, subject: Partial<DraftSubject> = {}): EditorDraft =>
  new EditorDraft(
    new VersionStore(() => storage),
    { part: 'rule', name: 'a', title: 'A', of: '1', ...subject },
    ORIGINAL,
  );
const earlier = (draft: EditorDraft): string[] => draft.earlier.map(({ text }) => text);

function type(draft: EditorDraft, keys: string): void {
  for (const key of keys) draft.type(key === '\b' ? draft.text.slice(0, -1) : draft.text + key);
}

describe('a draft', () => {
  it('stores every key, and makes one version of a text that is typed with corrections', () => {
    const storage = new MemoryStorage();
    type(open(storage), 'retrun\b\b\burn true;');
    expect([open(storage).text, storage.length]).toEqual([`${ORIGINAL}return true;`, 1]);
  });

  it.each<[string, (draft: EditorDraft) => void]>([
    ['the original', (draft) => draft.replace(ORIGINAL)],
    ['one key', (draft) => draft.type('x')],
    ['nothing', (draft) => draft.type('')],
    ['a pasted text', (draft) => draft.type(draft.text + WORK)],
    ['a version that is one key away', (draft) => draft.replace(draft.text.slice(0, -1))],
    ['holding Backspace', (draft) => type(draft, `${'\b'.repeat(WORK.length)}other`)],
  ])('keeps a typed text that is replaced by %s', (_, replace) => {
    const storage = new MemoryStorage();
    const draft = open(storage);
    type(draft, WORK);
    replace(draft);
    expect(open(storage).text).toBe(draft.text);
    expect(earlier(open(storage))).toContain(ORIGINAL + WORK);
  });

  it('keeps a single key that is undone, and no version for the first key over a selection', () => {
    const draft = open(new MemoryStorage());
    type(draft, '7\b');
    draft.type('a');
    type(draft, 'bc');
    expect(earlier(draft)).toEqual([`${ORIGINAL}7`]);
  });

  it('follows another tab, and keeps its text if it has missed it', () => {
    const storage = new MemoryStorage();
    const [first, second] = [open(storage), open(storage)];
    type(second, ' ');
    first.store.refresh();
    type(first, WORK);
    type(second, ' ');
    first.store.refresh();
    second.store.refresh();
    expect(first.text).toBe(second.text);
    expect([first.text, ...earlier(first)].toSorted()).toEqual([`${ORIGINAL}  `, `${ORIGINAL} ${WORK}`]);
  });

  it('removes trivial versions before real work, and never the text of another page', () => {
    const storage = new MemoryStorage();
    open(storage, { of: 'other' }).replace('x');
    const draft = open(storage);
    draft.replace(WORK);
    for (let i = 0; i < 2 * EARLIER_VERSIONS_MAX; i++) {
      draft.replace(ORIGINAL);
      draft.replace(`${ORIGINAL.repeat(9)}${i}`);
    }
    expect(storage.length).toBe(EARLIER_VERSIONS_MAX + 2);
    expect(earlier(open(storage))).toContain(WORK);
    expect(open(storage, { of: 'other' }).text).toBe('x');
  });

  it('opens code for a changed original, and offers a scenario as an earlier version', () => {
    const storage = new MemoryStorage();
    for (const part of ['rule', 'scenario']) open(storage, { part }).replace(WORK);
    expect(open(storage, { of: '2' }).text).toBe(WORK);
    for (const subject of [{ part: 'scenario' }, { title: 'B' }, { name: 'b' }]) {
      const draft = open(storage, { ...subject, of: '2' });
      expect([draft.text, earlier(draft)]).toEqual([ORIGINAL, [WORK]]);
    }
  });

  it.each<[string, (storage: MemoryStorage, draft: EditorDraft) => void]>([
    [
      'full',
      (storage, draft) => {
        storage.isFull = true;
        draft.replace(WORK);
      },
    ],
    [
      'cleared',
      (storage, draft) => {
        draft.replace(WORK);
        storage.items.clear();
      },
    ],
  ])('knows that a %s storage lacks its text, and stores it with the next change', (_, fail) => {
    const storage = new MemoryStorage();
    const draft = open(storage);
    fail(storage, draft);
    draft.store.refresh();
    expect([draft.text, draft.store.isStored]).toEqual([WORK, false]);
    storage.isFull = false;
    draft.replace('x');
    expect([earlier(open(storage)), draft.store.isStored]).toEqual([[WORK], true]);
  });

  it('opens every part that release 0.9.0 has stored, leaves it there, and skips damaged entries', () => {
    const storage = new MemoryStorage();
    const released = '{"pick":"p","scale":"s","evict":"e","rule":"r","scenario":"y","format":1,"of":"1"}';
    storage.setItem('fivenines/lab/a/A/B', released);
    for (const damaged of ['{', 'null', '{"time":1,"text":2}'])
      storage.setItem(`fivenines/draft/1/${damaged}`, damaged);
    const drafts = ['pick', 'scale', 'evict', 'rule', 'scenario'].map((part) => open(storage, { part, title: 'A/B' }));
    expect(drafts.map(({ text }) => text).join('')).toBe('psery');
    drafts[0].replace(ORIGINAL);
    expect([drafts[0].text, earlier(drafts[0])]).toEqual([ORIGINAL, ['p']]);
    expect(storage.getItem('fivenines/lab/a/A/B')).toBe(released);
  });
});
