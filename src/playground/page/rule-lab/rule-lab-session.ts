/** An open protocol lab: the student's text, the search that tests it, and its outcome. The code runs only on request. */
import { WalkthroughView } from '../../../report/browser/walkthrough/walkthrough-view.ts';
import type { RuleVerdict } from '../../../search/protocols/lab/judge-rule.ts';
import type { EditorDraft } from '../../drafts/editor-draft.ts';
import type { Suggestions } from '../../lab/complete-scenario.ts';
import type { TextProblem } from '../../lab/read-lab.ts';
import type { CarriedLab } from '../../rule-lab/carried-lab.ts';
import type { RuleQuestions, SearchProgress } from '../../rule-lab/worker.ts';
import { createDraftEditor } from '../drafts/draft-editor.ts';
import { labDraft } from '../drafts/page-drafts.ts';
import type { Editor } from '../editor/editor-contract.ts';
import { loadEditor } from '../editor/load-editor.ts';
import { type Engine, ignoreClosed, startEngine } from '../engine-client.ts';
import { OwnFailure, problemOf, startGuardedEngine } from '../lab/guarded-engine.ts';
import { scriptUrl, unpackScript } from '../unpack-script.ts';

export type SearchState =
  | { readonly state: 'idle' }
  | ({ readonly state: 'searching' | 'stopped' } & SearchProgress)
  /** `given`: the arguments of the call that has failed. */
  | { readonly state: 'failed'; readonly problem: TextProblem; readonly given: readonly string[] }
  | {
      readonly state: 'judged';
      readonly judged: Exclude<RuleVerdict, { verdict: 'failed' }>;
      readonly view?: WalkthroughView;
    };

/** Packed, as in `EmbeddedData`. */
export interface RuleLabScripts {
  readonly engine: string;
  readonly editor: string | undefined;
}

export class RuleLabSession {
  readonly lab: CarriedLab;
  readonly draft: EditorDraft;
  /** The text that `search` is about. */
  ranText: string | undefined;
  search: SearchState = { state: 'idle' };
  /** What the rule has printed. */
  output: string[] = [];
  hintsShown = 0;
  showsProtocol = false;
  /** Undefined until their script has loaded. */
  editors: { readonly rule: Editor; readonly sources: readonly Editor[] } | undefined;
  private engine: Engine<RuleQuestions> | undefined;
  private isClosed = false;
  private readonly engineCode: Promise<Blob>;
  /** It turns a text into a script, for which it must know the globals of a worker. It runs no rule. */
  private readonly assistant: Promise<Engine<RuleQuestions>>;
  private readonly changed: () => void;

  constructor(lab: CarriedLab, scripts: RuleLabScripts, changed: () => void) {
    this.lab = lab;
    this.changed = changed;
    this.draft = labDraft({ ...lab, text: lab.starter }, 'rule');
    this.engineCode = unpackScript(scripts.engine).then((search) => new Blob([search, '\n', lab.script]));
    this.assistant = this.engineCode.then((code) => startEngine<RuleQuestions>(scriptUrl(code)));
    if (scripts.editor !== undefined) this.addEditors(scripts.editor);
  }

  editor(): Editor | undefined {
    return this.editors?.rule;
  }

  update(change: Partial<Pick<RuleLabSession, 'hintsShown' | 'showsProtocol'>>): void {
    Object.assign(this, change);
    this.changed();
  }

  /** Each search gets a new worker, so nothing is left of the rule before. */
  async run(): Promise<void> {
    const { text } = this.draft;
    const engineCode = await this.engineCode;
    const script = await (await this.assistant).ask('ownScript', text).catch((error) => ({ fault: error.message }));
    if (this.isClosed) return;
    this.ranText = text;
    this.output = [];
    this.engine?.close();
    if ('fault' in script) return this.fail({ message: script.fault });
    this.enter({ state: 'searching', runs: 0, isShrinking: false });
    const engine = startGuardedEngine<RuleQuestions>({
      text,
      script,
      engineCode,
      onLog: (line) => {
        this.output.push(line);
        this.changed();
      },
      onProgress: (progress) => this.enter({ state: 'searching', ...(progress as SearchProgress) }),
    });
    this.engine = engine;
    try {
      const judged = await engine.ask('judge');
      if (judged.verdict === 'failed') this.fail(problemOf(judged.error, { text, script }), judged.error.given);
      else if (judged.verdict !== 'broken') this.enter({ state: 'judged', judged });
      else {
        const view = new WalkthroughView(judged.walkthrough);
        this.enter({ state: 'judged', judged, view });
        // The diagram, the decision and the logs need the whole window. A student who is typing stays in place.
        if (this.draft.text === text)
          view.onFirstDraw = () => document.querySelector('.rule-verdict')?.scrollIntoView();
      }
    } catch (error) {
      if (error instanceof OwnFailure) this.fail(error.problem);
      else ignoreClosed(error);
    } finally {
      engine.close();
    }
  }

  stop(): void {
    this.engine?.close();
    if (this.search.state === 'searching') this.enter({ ...this.search, state: 'stopped' });
  }

  close(): void {
    this.isClosed = true;
    this.engine?.close();
    this.assistant.then((engine) => engine.close());
    this.enter({ state: 'idle' });
    for (const editor of this.editors ? [this.editors.rule, ...this.editors.sources] : []) editor.close();
  }

  private fail(problem: TextProblem, given: readonly string[] = []): void {
    this.enter({ state: 'failed', problem, given });
  }

  private enter(next: SearchState): void {
    const { search } = this;
    if (search.state === 'judged') search.view?.close();
    if (search.state === 'failed' || next.state === 'failed')
      this.editor()?.setProblems(next.state === 'failed' ? [next.problem] : []);
    this.search = next;
    this.changed();
  }

  private async addEditors(script: string): Promise<void> {
    const createEditor = await loadEditor(script);
    if (this.isClosed) return;
    const onRun = (): void => void this.run();
    this.editors = {
      rule: createDraftEditor(createEditor, this.draft, {
        language: 'javascript',
        label: 'Your rule',
        onRun,
        complete: async (before) => completeField(this.lab, before),
      }),
      sources: this.lab.sources.map(({ name, text }) =>
        createEditor({ text, language: 'typescript', label: name, onRun }),
      ),
    };
    this.changed();
  }
}

/** After `me.`: the fields that the lab documents as `me.…`. */
function completeField({ fields = {} }: CarriedLab, before: string): Suggestions | undefined {
  const [, owner, typed] = /(\w+\.)(\w*)$/.exec(before.slice(-100)) ?? [];
  const options = Object.entries(fields).flatMap(([path, info]) =>
    path.startsWith(owner) && /^\w+$/.test(path.slice(owner.length)) ? { label: path.slice(owner.length), info } : [],
  );
  return options.length === 0 ? undefined : { replaces: typed.length, options };
}
