/**
 * A client library that spreads reads round-robin, for stores whose followers serve reads (`readMode: stale`). This
 * unloads the leader, but reads may be stale (Terry, "Replicated data consistency explained through baseball", 2013).
 * It delegates everything else to the default library.
 */
import type { Plugin } from 'fivenines';
import { type ClientLibrary, clientLibraries, type ProcessId, type StoreResponse } from 'fivenines/algorithms';

const usual = clientLibraries.get('session-client')!;

export const anyReplica: ClientLibrary = {
  name: 'any-replica',
  summary: 'sends reads to the replicas in turn, and all other requests to the leader',
  source: 'Terry 2013',
  options: {},
  create(environment, plan, observer) {
    const client = usual.create(environment, plan, observer, {});
    let turn = plan.first;
    let leader: ProcessId | undefined;
    return {
      ...client,
      invoke(f, key, user, demand) {
        if (f === 'read') turn = (turn + 1) % plan.replicas.length;
        client.invoke(f, key, user, { via: f === 'read' ? plan.replicas[turn] : leader, ...demand });
      },
      receive(from, message) {
        const { answer } = message as StoreResponse;
        // Only the response to a write has a log position, so it identifies the leader.
        if ('position' in answer && answer.position !== undefined) leader = from;
        client.receive(from, message);
      },
    };
  },
};

export default (({ registerClientLibrary }) => registerClientLibrary(anyReplica)) satisfies Plugin;
