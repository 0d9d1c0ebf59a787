/**
 * The editor of labs: CodeMirror 6, in a script of its own. It stands in a shadow root, where CodeMirror adopts its style sheets instead of
 * adding elements that the page's policy would refuse. Tab is left to the page, so that the keyboard can leave the editor.
 */
import {
  autocompletion,
  type CompletionSource,
  closeBrackets,
  closeBracketsKeymap,
  closeCompletion,
  currentCompletions,
  selectedCompletionIndex,
} from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { javascriptLanguage, localCompletionSource, typescriptLanguage } from '@codemirror/lang-javascript';
import { yamlLanguage } from '@codemirror/lang-yaml';
import { bracketMatching, HighlightStyle, indentOnInput, syntaxHighlighting } from '@codemirror/language';
import { type Diagnostic, setDiagnostics } from '@codemirror/lint';
import { EditorState, type Extension, Prec, type Text, Transaction } from '@codemirror/state';
import { EditorView, keymap, lineNumbers, type ViewUpdate } from '@codemirror/view';
import { tags } from '@lezer/highlight';
import type { TextProblem } from '../../lab/read-lab.ts';
import { changeBetween } from '../../text-change.ts';
import { type CreateEditor, EDITOR_GLOBAL, type EditorOptions } from './editor-contract.ts';

const THEME = EditorView.theme({
  '&': { background: 'var(--wash)', borderRadius: '8px', fontSize: '13px', maxHeight: 'var(--editor-height, 27rem)' },
  '&.cm-focused': { outline: '2px solid var(--accent)' },
  '.cm-scroller': { fontFamily: 'ui-monospace, "SF Mono", Menlo, Consolas, monospace', lineHeight: '1.55' },
  '.cm-content': { padding: '10px 0', caretColor: 'var(--ink)' },
  '.cm-gutters': { background: 'none', border: '0', color: 'var(--quiet)', opacity: '0.7' },
  '.cm-tooltip': { background: 'var(--card)', color: 'var(--ink)', border: '1px solid var(--line)' },
  '.cm-tooltip.cm-completionInfo': { maxWidth: '16rem', fontSize: '12px', lineHeight: '1.4' },
  '.cm-lintRange-error': { backgroundColor: 'color-mix(in srgb, var(--bad) 16%, transparent)' },
});

const HIGHLIGHTS = HighlightStyle.define([
  { tag: tags.keyword, fontWeight: '650' },
  { tag: tags.comment, color: 'var(--quiet)' },
  { tag: [tags.number, tags.string, tags.bool], color: 'var(--good)' },
  { tag: tags.propertyName, color: 'var(--accent)' },
]);

const LANGUAGES = { javascript: javascriptLanguage, typescript: typescriptLanguage, yaml: yamlLanguage };

/** Without a column, the whole line. */
function rangeOf(text: Text, { line = 1, column, length }: TextProblem): { from: number; to: number } {
  const { from: start, to: end, text: content } = text.line(Math.min(Math.max(line, 1), text.lines));
  const from = Math.min(start + (column === undefined ? Math.max(0, content.search(/\S/)) : column - 1), end);
  return { from, to: length === undefined ? end : Math.min(from + length, end) };
}

const completionOf =
  ({ complete }: EditorOptions): CompletionSource =>
  async (context) => {
    if (!context.explicit && context.matchBefore(/[a-z][\w.-]*$|[\])]\.\w*$/i) === null) return null;
    const found = await complete?.(context.state.sliceDoc(0, context.pos));
    if (found === undefined) return null;
    return { from: context.pos - found.replaces, options: found.options, validFor: /^[\w-]*$/ };
  };

/** After a whole word or a quantity, Enter ends the line, unless the student has moved to another completion. */
function closeNeedlessCompletion(view: EditorView): false {
  const { state } = view;
  const { head } = state.selection.main;
  const [typed] = /[\w-]*$/.exec(state.sliceDoc(state.doc.lineAt(head).from, head)) as RegExpExecArray;
  const isWhole = /^\d/.test(typed) || currentCompletions(state).some(({ label, apply = label }) => apply === typed);
  if (isWhole && selectedCompletionIndex(state) === 0) closeCompletion(view);
  return false;
}

const isUserEdit = ({ docChanged, transactions }: ViewUpdate): boolean =>
  docChanged && !transactions.some((each) => each.annotation(Transaction.remote));

function extensionsOf(options: EditorOptions): Extension {
  const isCode = options.language === 'javascript';
  const run = (): boolean => {
    options.onRun();
    return true;
  };
  return [
    LANGUAGES[options.language],
    EditorState.readOnly.of(options.onChange === undefined),
    THEME,
    syntaxHighlighting(HIGHLIGHTS),
    lineNumbers(),
    history(),
    indentOnInput(),
    bracketMatching(),
    closeBrackets(),
    Prec.highest(keymap.of([{ key: 'Enter', run: closeNeedlessCompletion }])),
    autocompletion({ override: [completionOf(options), ...(isCode ? [localCompletionSource] : [])], icons: false }),
    keymap.of([{ key: 'Mod-Enter', run }, ...closeBracketsKeymap, ...defaultKeymap, ...historyKeymap]),
    EditorView.lineWrapping,
    EditorView.contentAttributes.of({ 'aria-label': options.label }),
    EditorView.updateListener.of((update) => isUserEdit(update) && options.onChange?.(update.state.doc.toString())),
  ];
}

const createEditor: CreateEditor = (options) => {
  const element = document.createElement('div');
  const root = element.attachShadow({ mode: 'open' });
  const view = new EditorView({ doc: options.text, extensions: extensionsOf(options), parent: root, root });
  return {
    element,
    showText(text) {
      // The smallest change leaves the cursor in place. CodeMirror has its own line ends.
      const [from, to, insert] = changeBetween(view.state.doc.toString(), view.state.toText(text).toString());
      if (from < to || insert !== '')
        view.dispatch({ changes: { from, to, insert }, annotations: Transaction.remote.of(true) });
    },
    setProblems(problems) {
      const placed = problems.filter(({ line }) => line !== undefined);
      const diagnostics = placed.map(
        (problem): Diagnostic => ({
          ...rangeOf(view.state.doc, problem),
          severity: problem.isWarning ? 'warning' : 'error',
          message: problem.message,
        }),
      );
      view.dispatch(setDiagnostics(view.state, diagnostics));
    },
    goTo(problem) {
      view.dispatch({ selection: { anchor: rangeOf(view.state.doc, problem).from }, scrollIntoView: true });
      view.focus();
    },
    close: () => view.destroy(),
  };
};

Reflect.set(globalThis, EDITOR_GLOBAL, createEditor);
