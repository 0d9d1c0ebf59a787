/** The user actions that start a new branch from the one that is shown. Each of them first runs an edit that has not been run yet. */
import type { UserAction } from '../engine/user-action.ts';
import type { AppliedAction, Branch } from './branch.ts';
import { startEngine } from './engine-client.ts';
import type { Selection, Show } from './show.ts';

const EDIT_FAILED =
  'The action was not taken, because your changed text cannot be run. Correct it, or discard the change.';

const TYPED_MEANWHILE =
  'The text that you typed during the action is in the branch before, and under “Earlier versions”.';

/** Runs the text in the editor, and then `act` on the branch that has this text. An action during another one is ignored. */
export async function runEdit(show: Show, act?: (branch: Branch) => Promise<unknown>): Promise<void> {
  if (show.current === undefined || show.isForking) return;
  show.isForking = true;
  show.playing = false;
  show.notice = '';
  show.changed();
  try {
    if (!(await forkEdit(show))) {
      if (act !== undefined && show.problems.length > 0) show.notice = EDIT_FAILED;
      return;
    }
    const draft = show.draft();
    await act?.(show.current);
    if (draft.isEdited && draft !== show.draft()) show.notice = TYPED_MEANWHILE;
  } finally {
    show.isForking = false;
    show.changed();
  }
}

/** Returns whether the shown branch now has the text of the editor. */
async function forkEdit(show: Show): Promise<boolean> {
  const draft = show.draft();
  if (!draft.isEdited) return true;
  const { text } = draft;
  if (!(await fork(show, text, { words: 'edited by hand' }))) return false;
  // The student may have typed on meanwhile.
  show.draft().replace(draft.text);
  draft.replace(draft.original);
  return true;
}

/** Does something to the run, here and now: another branch begins, and this one is kept. */
export const interfere = (show: Show, action: UserAction): Promise<void> =>
  runEdit(show, (branch) => forkAction(show, branch, action));

async function forkAction(show: Show, branch: Branch, action: UserAction): Promise<void> {
  const engine = startEngine(show.url);
  const edited = await engine.ask('edit', branch.script.text, action);
  if (edited.ok) await fork(show, edited.text, edited, engine);
  else {
    show.notice = edited.message;
    engine.close();
  }
}

/** Lets the timer go off that makes a replica act: as a rule, it gives up waiting for a leader. */
export function fireTimer(show: Show, place: number): Promise<void> {
  const at = show.now();
  const machine = show.current!.opened.layout.machines[place].name;
  return runEdit(show, async (branch) => {
    const placeNow = branch.opened.layout.machines.findIndex(({ name }) => name === machine);
    const by = placeNow < 0 ? undefined : await branch.findClockAdvance(at, placeNow);
    if (by === undefined) show.notice = `No timer of ${machine} would make it do anything now.`;
    else await forkAction(show, branch, { do: 'clock-rush', machine, by, at });
  });
}

/** Starts a branch with an edited text at the present moment. Returns whether it could. */
async function fork(show: Show, text: string, action: AppliedAction, engine = startEngine(show.url)): Promise<boolean> {
  const { current } = show;
  if (current === undefined) return false;
  const branch = await show.tree.add(text, current.opened.seed, action, current, engine);
  if (branch === undefined) {
    const [problem] = show.problems;
    if (action.line !== undefined && problem !== undefined) show.notice = `${action.line}: ${problem.message}`;
    return false;
  }
  show.selection = sameIn(show.selection, branch, current);
  show.turnTo(branch, { time: show.now() });
  return true;
}

/** What is selected, in another branch: a machine has its name, a message its number. */
function sameIn(selection: Selection | undefined, branch: Branch, from: Branch): Selection | undefined {
  if (selection?.of !== 'machine') return selection;
  const { name } = from.opened.layout.machines[selection.place];
  const place = branch.opened.layout.machines.findIndex((machine) => machine.name === name);
  return place < 0 ? undefined : { of: 'machine', place };
}

/** Starts a branch whose text differs only in its seed. */
export const otherSeed = (show: Show): Promise<void> =>
  runEdit(show, async (current) => {
    const seed = Math.max(...show.branches.map(({ opened }) => opened.seed)) + 1;
    const engine = startEngine(show.url);
    const text = await engine.ask('withSeed', current.script.text, seed);
    const branch = await show.tree.add(text, seed, { words: `seed ${seed}` }, current, engine);
    if (branch !== undefined) show.turnTo(branch);
  });
