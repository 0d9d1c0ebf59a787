/** Reports a replica's configuration and role to observers, in the terms of consensus: the first member is the leader. */
import type { ConsensusStatus } from '../../consensus/consensus.ts';
import type { ProcessId } from '../../environment.ts';
import type { Role } from '../../protocol-event.ts';
import type { GroupView } from './group-view.ts';

const roleOf = (process: ProcessId, members: readonly ProcessId[]): Role =>
  members[0] === process ? 'leader' : members.includes(process) ? 'follower' : 'learner';

export function statusOf(group: GroupView, commitIndex: number, lastIndex: number): ConsensusStatus {
  const members = group.members();
  return {
    role: roleOf(group.self, members),
    term: group.term(),
    leader: members[0],
    commitIndex,
    appliedIndex: commitIndex,
    lastIndex,
    membership: { voters: members, outgoing: [], learners: [] },
  };
}

export class RoleReporter {
  private readonly group: GroupView;
  private reported: { readonly role: Role; readonly term: number } | undefined = undefined;

  constructor(group: GroupView) {
    this.group = group;
  }

  reportConfiguration(): void {
    const { group } = this;
    const membership = { voters: group.members(), outgoing: [], learners: [] };
    group.environment.observe({ type: 'membership', index: group.epoch(), membership, committed: true });
    this.reportRole();
  }

  /** A leader whose member lease has expired serves nothing, so it counts as a follower until the lease is renewed. */
  reportLease(): void {
    if (this.group.options.memberLeases && this.group.leads()) this.reportRole();
  }

  private reportRole(): void {
    const { group, reported } = this;
    const { term, members } = group.state.configuration;
    const demoted =
      group.options.memberLeases && group.leads() && group.state.memberLeaseUntil > 0 && !group.holdsMemberLease();
    const role = demoted || (group.isFirst() && !group.leads()) ? 'follower' : roleOf(group.self, members);
    if (role === reported?.role && term === reported.term) return;
    this.reported = { role, term };
    group.environment.observe({ type: 'role', role, term, leader: members[0], ...(demoted ? { demoted } : {}) });
  }
}
