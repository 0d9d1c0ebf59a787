/** The drafts of this page, in `localStorage`. They follow other tabs, and the page asks before it closes with a text that is not stored. */
import { getOrCreate } from '../../../core/get-or-create.ts';
import { EditorDraft } from '../../drafts/editor-draft.ts';
import { type DraftSubject, VersionStore } from '../../drafts/version-store.ts';
import type { Scene } from '../../embedded-data.ts';
import { hashOf } from '../../text-hash.ts';

export const versionStore: VersionStore = new VersionStore(() => localStorage);

const drafts = new Map<string, EditorDraft>();

const openDraft = (subject: DraftSubject, original: string): EditorDraft =>
  getOrCreate(drafts, JSON.stringify(subject), () => new EditorDraft(versionStore, subject, original));

type Lab = Pick<Scene, 'name' | 'title' | 'text'>;

/** The scenario of a lab, or the code that begins as `starter`. */
export const labDraft = ({ name, title, text }: Lab, part = 'scenario', starter = text): EditorDraft =>
  openDraft({ part, name, title, of: hashOf(text) }, starter);

/** The edit of a branch's `text` that has not been run yet. All branches of a scene and its lab share their earlier versions. */
export const branchDraft = ({ name, title }: Lab, text: string): EditorDraft =>
  openDraft({ part: 'scenario', name, title, of: `branch ${hashOf(text)}` }, text);

// A tab that was frozen, or kept for the Back button, has missed the events of the storage.
for (const event of ['storage', 'pageshow', 'focus', 'visibilitychange'])
  addEventListener(event, () => versionStore.refresh());
addEventListener('beforeunload', (event) => {
  if (!versionStore.isStored) event.preventDefault();
});
