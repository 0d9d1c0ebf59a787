import type { Draft } from '../../drafts/draft.ts';
import type { CreateEditor, Editor, EditorOptions } from '../editor/editor-contract.ts';

/** An editor that writes to `draft`, and shows every other change of it. */
export function createDraftEditor(
  createEditor: CreateEditor,
  draft: Draft,
  options: Omit<EditorOptions, 'text' | 'onChange'>,
): Editor {
  const editor = createEditor({ ...options, text: draft.text, onChange: (text) => draft.write(text) });
  const unsubscribe = draft.store.subscribe(() => editor.showText(draft.text));
  return {
    ...editor,
    close(): void {
      unsubscribe();
      editor.close();
    },
  };
}
