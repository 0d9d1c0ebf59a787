/**
 * Chooses the next step in moving a store to its target nodes. It depends only on the current state, so an admin
 * operation continues after any crash and after other membership changes.
 *
 * Source: Ongaro, "Consensus: Bridging Theory and Practice" (2014), §4.2: a new server catches up without a vote first, and
 * a leader that is to leave hands over before. One server changes at a time (§4.1).
 */
import type { NodeId } from '../../../engine/kernel/observation.ts';
import type { ReconfigurationOrder } from './reconfiguration.ts';

/** The store as its operator sees it. */
export interface StoreNow {
  readonly voters: readonly NodeId[];
  readonly learners: readonly NodeId[];
  /** Undefined while there is no leader. */
  readonly leader: NodeId | undefined;
  /** The last change of the membership has not taken effect yet. */
  readonly changing: boolean;
  /** The store takes no new member while a voter is down. */
  readonly isStrict?: boolean;
  /** Its replica was started, whether it runs now or not. */
  isStarted(node: NodeId): boolean;
  isRunning(node: NodeId): boolean;
  /** It runs, the leader and it hear each other, and it has what was committed a moment ago. */
  isWell(node: NodeId): boolean;
  votesOf(node: NodeId): number;
}

export interface Goal {
  /** The final voters. */
  readonly nodes: readonly NodeId[];
  readonly order: ReconfigurationOrder;
  /** Learners that are there for the sake of this order, or of one that it has replaced. */
  readonly brought: ReadonlySet<NodeId>;
}

export type Step =
  | { readonly do: 'start' | 'stop' | 'add-learner' | 'add-voter' | 'remove' | 'hand-over'; readonly node: NodeId }
  | { readonly do: 'replace' }
  /** `node`: for what happens there. */
  | {
      readonly do: 'wait';
      readonly for: 'leader' | 'membership' | 'machine' | 'catching-up' | 'health';
      readonly node?: NodeId;
    }
  | { readonly do: 'nothing' };

export function nextStep(now: StoreNow, goal: Goal): Step {
  if (now.leader === undefined) return { do: 'wait', for: 'leader' };
  if (now.changing) return { do: 'wait', for: 'membership' };
  const change: Change = {
    newcomers: goal.nodes.filter((node) => !now.voters.includes(node)),
    leavers: now.voters.filter((node) => !goal.nodes.includes(node)),
  };
  if (change.newcomers.length + change.leavers.length === 0) return dismissBrought(now, goal) ?? { do: 'nothing' };
  if (goal.order === 'remove-first') return removeFirst(now, goal, change);
  if (goal.order === 'at-once') return allAtOnce(now, change);
  return dismissBrought(now, goal) ?? learnerFirst(now, goal, change);
}

interface Change {
  readonly newcomers: readonly NodeId[];
  readonly leavers: readonly NodeId[];
}

function dismissBrought({ learners }: StoreNow, { nodes, brought }: Goal): Step | undefined {
  const stray = learners.find((node) => brought.has(node) && !nodes.includes(node));
  return stray === undefined ? undefined : { do: 'remove', node: stray };
}

function learnerFirst(now: StoreNow, goal: Goal, { newcomers, leavers }: Change): Step {
  const { voters, learners, leader } = now;
  const ready = newcomers.find((node) => learners.includes(node) && now.isWell(node));
  const dead = leavers.find((node) => !now.isRunning(node));
  // A dead voter is removed as soon as a replacement is ready. Until then it may come back. A strict store cannot wait for that.
  const replacesDead = dead !== undefined && (ready !== undefined || now.isStrict === true);
  const makesRoom = voters.length > goal.nodes.length || newcomers.length === 0 || replacesDead;
  if (makesRoom && leavers.length > 0) {
    const leaver = dead ?? leavers.find((node) => node !== leader) ?? leavers[0];
    return leave(now, goal, leaver);
  }
  if (ready !== undefined) return { do: 'add-voter', node: ready };
  const learning = newcomers.find((node) => learners.includes(node) && now.isRunning(node));
  if (learning !== undefined) return { do: 'wait', for: 'catching-up', node: learning };
  const next = newcomers.find((node) => !learners.includes(node) && (now.isRunning(node) || !now.isStarted(node)));
  if (next === undefined) return { do: 'wait', for: 'machine', node: newcomers[0] };
  return { do: now.isRunning(next) ? 'add-learner' : 'start', node: next };
}

/** Unless too little would be left. */
function leave(now: StoreNow, { nodes }: Goal, node: NodeId): Step {
  const rest = now.voters.filter((voter) => voter !== node);
  const everybody = (): boolean => true;
  const wanted = Math.min(failuresTolerated(rest, everybody, now), failuresTolerated(nodes, everybody, now));
  if (now.isRunning(node) && failuresTolerated(rest, now.isWell, now) < wanted) {
    return { do: 'wait', for: 'health', node: rest.find((voter) => !now.isWell(voter)) };
  }
  if (node !== now.leader) return { do: 'remove', node };
  const heirs = rest.filter(now.isWell);
  const heir = heirs.find((voter) => nodes.includes(voter)) ?? heirs[0];
  return heir === undefined ? { do: 'wait', for: 'health', node: rest[0] } : { do: 'hand-over', node: heir };
}

/**
 * How many more of these voters may fail, those with most votes first, before the others are no majority; −1 where they are
 * none now.
 */
export function failuresTolerated(
  voters: readonly NodeId[],
  isWell: (node: NodeId) => boolean,
  { votesOf }: Pick<StoreNow, 'votesOf'>,
): number {
  const sum = (votes: readonly number[]): number => votes.reduce((total, of) => total + of, 0);
  const all = sum(voters.map(votesOf));
  const left = voters
    .filter(isWell)
    .map(votesOf)
    .sort((a, b) => a - b);
  let borne = -1;
  while (2 * sum(left) > all) {
    borne++;
    left.pop();
  }
  return borne;
}

function removeFirst(now: StoreNow, { nodes }: Goal, { newcomers, leavers }: Change): Step {
  if (leavers.length > 0 && (now.voters.length >= nodes.length || newcomers.length === 0)) {
    const [node] = leavers;
    return { do: now.isRunning(node) ? 'stop' : 'remove', node };
  }
  const [node] = newcomers;
  if (!now.isStarted(node)) return { do: 'start', node };
  return now.isRunning(node) ? { do: 'add-voter', node } : { do: 'wait', for: 'machine', node };
}

function allAtOnce(now: StoreNow, { newcomers }: Change): Step {
  const idle = newcomers.find((node) => !now.isStarted(node));
  return idle === undefined ? { do: 'replace' } : { do: 'start', node: idle };
}
