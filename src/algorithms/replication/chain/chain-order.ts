/** Positions in the chain, which is the configuration's list of members from head to tail. */
import type { ProcessId } from '../../environment.ts';
import type { GroupView } from '../configuration/group-view.ts';

export function tailOf(group: GroupView): ProcessId | undefined {
  const members = group.members();
  return members[members.length - 1];
}

export const isTail = (group: GroupView): boolean => tailOf(group) === group.self;

export function predecessorOf(group: GroupView): ProcessId | undefined {
  const members = group.members();
  return members[members.indexOf(group.self) - 1];
}

export function successorOf(group: GroupView): ProcessId | undefined {
  const members = group.members();
  const position = members.indexOf(group.self);
  return position < 0 ? undefined : members[position + 1];
}
