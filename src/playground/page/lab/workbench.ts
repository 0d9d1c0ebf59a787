/** The two texts that the reader of a lab writes: the scenario, which runs as it is typed, and an algorithm, which runs on request. */
import type { FunctionName } from '../../../algorithms/one-function/one-function.ts';
import type { EditorDraft } from '../../drafts/editor-draft.ts';
import type { Scene } from '../../embedded-data.ts';
import { carryState } from '../../lab/carry-state.ts';
import type { Suggestions } from '../../lab/complete-scenario.ts';
import { readEditedState } from '../../lab/edited-link.ts';
import { type LabState, SKIPPED } from '../../lab/lab-state.ts';
import type { TextProblem } from '../../lab/read-lab.ts';
import { STARTERS } from '../../lab/starters.ts';
import { createDraftEditor } from '../drafts/draft-editor.ts';
import { labDraft, versionStore } from '../drafts/page-drafts.ts';
import type { Editor, EditorOptions } from '../editor/editor-contract.ts';
import { loadEditor } from '../editor/load-editor.ts';
import { type Engine, ignoreClosed, startEngine } from '../engine-client.ts';
import { startGuardedEngine } from './guarded-engine.ts';
import type { LabSession } from './lab-session.ts';

/** The pause in typing after which the scenario is read. */
const PAUSE_MS = 500;

export type Tab = FunctionName | 'scenario';

export interface PageScripts {
  readonly engineCode: Blob;
  /** See `startEngine`. */
  readonly url: string;
  /** See `EmbeddedData.editor`. */
  readonly editor: string | undefined;
}

export class Workbench {
  /** As the page carries it. */
  readonly original: Scene;
  scenarioProblems: readonly TextProblem[] = [];
  /** What the algorithm has printed. */
  output: string[] = [];
  /** The code that was last run. */
  ranCode: string | undefined;
  private wantsScenario = false;
  /** The scenario that was read last, or is about to be. */
  private scenarioText: string;
  /** The scenario that `scenarioProblems` are about. */
  private readText: string;
  /** The parts of the lab's address, until the stored scenario has been read. */
  private link: URLSearchParams | undefined;
  private readonly unsubscribe: () => void;
  /** Why the code was not even started. */
  private refusal: TextProblem | undefined;
  private readonly editors = new Map<Tab, Editor>();
  private markedFailure: TextProblem | undefined;
  private isLoading = false;
  private isClosed = false;
  private pause: ReturnType<typeof setTimeout> | undefined;
  /** Reads and completes texts, so that typing never waits for a run. */
  private assistant: Engine | undefined;
  private readonly lab: LabSession;
  private readonly scripts: PageScripts;
  private readonly changed: () => void;

  constructor(lab: LabSession, link: URLSearchParams, scripts: PageScripts, changed: () => void) {
    this.lab = lab;
    this.original = lab.scene;
    this.scripts = scripts;
    this.changed = changed;
    const { text, isEdited } = this.draft('scenario');
    this.scenarioText = text;
    this.readText = lab.scene.text;
    this.wantsScenario = lab.spec.own === undefined && isEdited;
    this.unsubscribe = versionStore.subscribe(() => this.followScenario());
    if (!isEdited) return;
    this.link = link;
    this.readScenario();
  }

  /** False while the lab has yet to read the scenario that was stored. */
  get isReady(): boolean {
    return this.link === undefined;
  }

  /** True while the results and the controls belong to an earlier text than the editor's. */
  get isPending(): boolean {
    return this.scenarioText !== this.readText;
  }

  get hasEditor(): boolean {
    return this.scripts.editor !== undefined;
  }

  /** A lab that has no algorithm to write shows its scenario only on request. */
  get isOpen(): boolean {
    return this.hasEditor && (this.wantsScenario || this.lab.spec.own !== undefined);
  }

  get tab(): Tab {
    return this.wantsScenario ? 'scenario' : (this.lab.spec.own?.functionName ?? 'scenario');
  }

  get codeProblem(): TextProblem | undefined {
    return this.refusal ?? this.lab.ownFailure;
  }

  turnTo(tab: Tab): void {
    this.wantsScenario = tab === 'scenario';
    this.changed();
  }

  draft(tab: Tab): EditorDraft {
    return tab === 'scenario' ? labDraft(this.original) : labDraft(this.original, tab, STARTERS[tab].code);
  }

  /** Opens the tab too, because it lists the text that was replaced. */
  restore(tab: Tab): void {
    const draft = this.draft(tab);
    draft.replace(draft.original);
    this.turnTo(tab);
  }

  /** The last valid scenario, including the keys that were just typed, with the settings of the controls. */
  async controlledText(): Promise<string> {
    await this.readScenario();
    const { scene, spec, state } = this.lab;
    return this.helper().ask('controlledText', scene, spec, state);
  }

  /** The file of the comparison, including the keys that were just typed. */
  async comparedText(): Promise<string> {
    await this.readScenario();
    return this.lab.text();
  }

  /** The editor of the open tab, which marks the present problems. Undefined until its script has loaded. */
  editor(): Editor | undefined {
    const { tab, codeProblem } = this;
    const editor = this.editors.get(tab);
    if (editor === undefined) this.addEditor(tab);
    else if (tab !== 'scenario' && codeProblem !== this.markedFailure) {
      this.markedFailure = codeProblem;
      editor.setProblems(codeProblem === undefined ? [] : [codeProblem]);
    }
    return editor;
  }

  /** The only way in which the reader's code comes to run. */
  async run(name: FunctionName): Promise<void> {
    const { text } = this.draft(name);
    const script = await this.helper().ask('ownScript', text, name);
    const onLog = (line: string): void => {
      this.output.push(line);
      this.changed();
    };
    this.ranCode = text;
    this.output = [];
    this.refusal = 'fault' in script ? { message: script.fault } : undefined;
    if ('fault' in script) return this.lab.runOwn(undefined);
    this.lab.runOwn(() => {
      this.output = [];
      return startGuardedEngine({ text, script, engineCode: this.scripts.engineCode, onLog });
    });
  }

  close(): void {
    this.isClosed = true;
    this.unsubscribe();
    clearTimeout(this.pause);
    this.assistant?.close();
    for (const editor of this.editors.values()) editor.close();
  }

  private helper(): Engine {
    this.assistant ??= startEngine(this.scripts.url);
    return this.assistant;
  }

  private async addEditor(tab: Tab): Promise<void> {
    if (this.isLoading || this.scripts.editor === undefined) return;
    this.isLoading = true;
    const createEditor = await loadEditor(this.scripts.editor);
    if (this.isClosed) return;
    const editor = createDraftEditor(createEditor, this.draft(tab), this.editorOptions(tab));
    if (tab === 'scenario') editor.setProblems(this.scenarioProblems);
    this.editors.set(tab, editor);
    this.isLoading = false;
    this.changed();
  }

  private editorOptions(tab: Tab): Omit<EditorOptions, 'text' | 'onChange'> {
    if (tab === 'scenario')
      return {
        language: 'yaml',
        label: 'Scenario',
        onRun: () => this.readScenario(),
        complete: (before) => this.helper().ask('completeScenario', this.lab.scene, before).catch(ignoreClosed),
      };
    return {
      language: 'javascript',
      label: STARTERS[tab].tab,
      onRun: () => this.run(tab).catch(ignoreClosed),
      complete: async (before) => completeField(tab, before),
    };
  }

  private followScenario(): void {
    const { text } = this.draft('scenario');
    if (text === this.scenarioText) return;
    this.scenarioText = text;
    clearTimeout(this.pause);
    this.pause = setTimeout(() => this.readScenario(), PAUSE_MS);
  }

  private async readScenario(): Promise<void> {
    const { lab } = this;
    const text = this.scenarioText;
    const read = await this.helper()
      .ask('readLab', { ...this.original, text })
      .catch(ignoreClosed);
    if (read === undefined || text !== this.scenarioText) return;
    const { link } = this;
    this.link = undefined;
    this.readText = text;
    this.scenarioProblems = read.problems;
    this.editors.get('scenario')?.setProblems(read.problems);
    if (read.lab !== undefined && text !== lab.scene.text) {
      const { title, description, spec: written } = read.lab;
      // The author answered for the original scenario. An answer that the reader has rewritten is about this one.
      const isOutdated =
        text !== this.original.text &&
        written.answer !== undefined &&
        written.answer.text === this.original.lab?.answer?.text;
      const spec = isOutdated ? { ...written, answer: undefined, claims: undefined } : written;
      const kept: LabState = {
        ...carryState(lab.state, lab.spec, spec),
        ...(link && readEditedState(link, text, spec)),
      };
      // A question would hide the editor in which it is being written.
      const state = { ...kept, guess: lab.state.guess ?? SKIPPED };
      lab.replace({ scene: { ...this.original, text, title, description, lab: spec }, spec, state });
    }
    this.changed();
  }
}

/** After a dot: the members of the arguments. */
function completeField(name: FunctionName, before: string): Suggestions | undefined {
  const [, owner, typed] = /(\w+|[\])])\.(\w*)$/.exec(before.slice(-100)) ?? [];
  if (typed === undefined || /^(Math|console|Object|servers|entries|\d+)$/.test(owner)) return undefined;
  const members: Readonly<Record<string, string>> =
    owner === 'random'
      ? { pick: 'one item of a list' }
      : owner === 'request'
        ? { key: 'the hash of its key', time: 'in seconds' }
        : STARTERS[name].fields;
  return { replaces: typed.length, options: Object.entries(members).map(([label, info]) => ({ label, info })) };
}
