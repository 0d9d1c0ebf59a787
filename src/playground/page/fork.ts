/** The user actions that start a new branch from the one that is shown. */
import type { UserAction } from '../engine/user-action.ts';
import type { AppliedAction, Branch } from './branch.ts';
import { startEngine } from './engine-client.ts';
import type { Selection, Show } from './show.ts';

/** Does something to the run, here and now: another branch begins, and this one is kept. */
export async function interfere(show: Show, action: UserAction): Promise<void> {
  const { current } = show;
  if (current === undefined) return;
  show.playing = false;
  const engine = startEngine(show.url);
  const edited = await engine.ask('edit', current.script.text, action);
  show.notice = edited.ok ? '' : edited.message;
  if (edited.ok) await fork(show, edited.text, edited, engine);
  else {
    engine.close();
    show.changed();
  }
}

/** Lets the timer go off that makes a replica act: as a rule, it gives up waiting for a leader. */
export async function fireTimer(show: Show, place: number): Promise<void> {
  const { current } = show;
  const at = show.now();
  const machine = current!.opened.layout.machines[place].name;
  show.playing = false;
  const by = await current!.findClockAdvance(at, place);
  if (by !== undefined) return interfere(show, { do: 'clock-rush', machine, by, at });
  show.notice = `No timer of ${machine} would make it do anything now.`;
  show.changed();
}

/** Starts a branch with an edited text at the present moment. Returns whether it could. */
export async function fork(
  show: Show,
  text: string,
  action: AppliedAction,
  engine = startEngine(show.url),
): Promise<boolean> {
  const { current } = show;
  if (current === undefined) return false;
  const branch = await show.tree.add(text, current.opened.seed, action, current, engine);
  if (branch === undefined) {
    const [problem] = show.problems;
    if (action.line !== undefined && problem !== undefined) show.notice = `${action.line}: ${problem.message}`;
    show.changed();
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

/** Starts a branch with the same text and a new seed. */
export async function otherSeed(show: Show): Promise<void> {
  const { current } = show;
  if (current === undefined) return;
  const seed = Math.max(...show.branches.map(({ opened }) => opened.seed)) + 1;
  const branch = await show.tree.add(current.script.text, seed, { words: `seed ${seed}` }, current);
  if (branch !== undefined) show.turnTo(branch);
}
