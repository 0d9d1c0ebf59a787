/** What the page and the editor's script, which only pages of `play` carry, know of each other. */
import type { Suggestions } from '../../lab/complete-scenario.ts';
import type { TextProblem } from '../../lab/read-lab.ts';

/** The global variable that the script sets to its `CreateEditor`. */
export const EDITOR_GLOBAL = 'fiveninesEditor';

export interface EditorOptions {
  readonly text: string;
  readonly language: 'javascript' | 'typescript' | 'yaml';
  /** For screen readers. */
  readonly label: string;
  /** Absent: the text is only for reading. */
  onChange?(text: string): void;
  /** Ctrl-Enter or Cmd-Enter. */
  onRun(): void;
  /** `before`: the text up to the cursor. */
  complete?(before: string): Promise<Suggestions | undefined>;
}

export interface Editor {
  readonly element: HTMLElement;
  /** As an edit that can be undone. It does not call `onChange`. */
  showText(text: string): void;
  setProblems(problems: readonly TextProblem[]): void;
  /** Moves the cursor and the focus there. */
  goTo(problem: TextProblem): void;
  close(): void;
}

export type CreateEditor = (options: EditorOptions) => Editor;
