/**
 * The text of one editor, with its earlier versions. Editors keep no text of their own, and change it only through `type` and `replace`.
 * The text is the newest version in the store, so all tabs agree on it. Stored code is only shown: it runs when the student runs it.
 */
import { changeBetween } from '../text-change.ts';
import { charactersLost, spareVersion } from './spare-version.ts';
import { type DraftSubject, type DraftVersion, newKey, type VersionStore } from './version-store.ts';

/** Backspace deletes a pair of brackets at once. */
const KEY_DELETES_MAX = 2;
/** Enter inserts an indentation, and a completion inserts a word. */
const KEY_INSERTS_MAX = 20;
/** Erasing more characters in a row is no longer the correction of a typo. */
const TYPO_LENGTH_MAX = 8;

export type EarlierVersion = DraftVersion & { readonly text: string };

export class EditorDraft {
  readonly original: string;
  readonly store: VersionStore;
  private readonly subject: DraftSubject;
  /** The version that keystrokes in this tab extend, and its text before the current run of erasing keys. */
  private typing: { readonly key: string; readonly unerased: string } | undefined;

  constructor(store: VersionStore, subject: DraftSubject, original: string) {
    this.store = store;
    this.subject = subject;
    this.original = original;
  }

  get text(): string {
    return this.current()?.text ?? this.original;
  }

  get isEdited(): boolean {
    return this.text !== this.original;
  }

  /** The other texts, each once and the newest first. They include those written for another original with the same name or title. */
  get earlier(): EarlierVersion[] {
    const seen = new Set([this.text, this.original]);
    return this.related().filter((version): version is EarlierVersion => {
      const { text = '' } = version;
      return text.trim() !== '' && !seen.has(text) && Boolean(seen.add(text));
    });
  }

  /** Makes `text` the current text. The one before stays as an earlier version, however little they differ. */
  replace(text: string): void {
    this.typing = undefined;
    this.type(text);
    this.typing = undefined;
  }

  /** Takes the text of an editor after an edit. The one before stays as an earlier version, unless a keystroke has only continued it. */
  type(text: string): void {
    const before = this.text;
    if (text === before) return;
    const { typing, subject, store } = this;
    const [from, to, inserted] = changeBetween(before, text);
    const isOriginal = text === this.original;
    const isTyped = inserted.length <= KEY_INSERTS_MAX && !isOriginal;
    const isKeystroke = isTyped && to - from <= KEY_DELETES_MAX;
    const continues = isKeystroke && typing !== undefined && typing.key === this.current()?.key;
    // The order of versions must survive a clock that is set back.
    const time = Math.max(Date.now(), (store.versions[0]?.time ?? 0) + 2);
    const key = continues ? typing.key : newKey();
    const unerased = continues && text.length < before.length ? typing.unerased : text;
    const keepsErased = charactersLost(unerased, text) > TYPO_LENGTH_MAX;
    const erased = keepsErased ? [{ ...subject, key: newKey(), time: time - 1, text: unerased }] : [];
    // A pasted text stays as it is: the next keystroke begins another version.
    this.typing = isTyped ? { key, unerased: keepsErased ? '' : unerased } : undefined;
    store.save(...erased, { ...subject, key, time, text: isOriginal ? undefined : text });
    // A version that is not stored must not make a stored one spare.
    if ((continues && !keepsErased) || !store.isStored) return;
    for (let spare = spareVersion(this.related()); spare !== undefined; spare = spareVersion(this.related()))
      store.remove(spare);
  }

  /** Code outlives a new version of the lab's file. An edit of a scenario belongs to one original. */
  private current(): DraftVersion | undefined {
    const { part, name, title, of } = this.subject;
    const related = this.related();
    const isSameLab = (version: DraftVersion): boolean => version.name === name && version.title === title;
    return related.find((version) => version.of === of) ?? (part === 'scenario' ? undefined : related.find(isSameLab));
  }

  private related(): DraftVersion[] {
    const { part, name, title } = this.subject;
    return this.store.versions.filter((each) => each.part === part && (each.name === name || each.title === title));
  }
}
