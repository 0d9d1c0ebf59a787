import type { EditorDraft } from '../../drafts/editor-draft.ts';
import type { CreateEditor, Editor, EditorOptions } from '../editor/editor-contract.ts';

/** An editor that writes to `draft`, and shows every other change of it. */
export function createDraftEditor(
  createEditor: CreateEditor,
  draft: EditorDraft,
  options: Omit<EditorOptions, 'text' | 'onChange'>,
): Editor {
  const editor = createEditor({ ...options, text: draft.text, onChange: (text) => draft.type(text) });
  const unsubscribe = draft.store.subscribe(() => editor.showText(draft.text));
  return {
    ...editor,
    close(): void {
      unsubscribe();
      editor.close();
    },
  };
}
