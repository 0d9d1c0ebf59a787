// Connects the unchanged class of ../programs/raft to the simulated network and disk.
import { Raft } from '../programs/raft/raft.mjs';

export default function create(env, { nodes }) {
  const storage = {
    term: 0,
    votedFor: null,
    log: [{ term: 0 }],
    setVote: (term, votedFor) => write({ term, votedFor }),
    setEntry: (index, entry) => write({ index, entry }),
    flush: () => env.persist(),
  };
  function replay(record) {
    if (record.entry) storage.log.splice(record.index, Infinity, record.entry);
    else Object.assign(storage, record);
  }
  function write(record) {
    replay(record);
    env.storage.append(record);
  }
  let register = null;
  function apply({ f, value }) {
    if (f === 'write') register = value;
    return register;
  }
  const connect = (peer) => ({
    call: ({ type, ...fields }, timeoutMs) => env.ask(peer, { kind: type, ...fields }, { timeout: 1000 * timeoutMs }),
  });
  const peers = nodes.server.map((node) => (node === env.self ? undefined : connect(node)));
  const raft = new Raft({ id: env.self, peers, storage, heartbeatMs: 100, apply });
  return {
    get state() {
      return { role: raft.role, term: storage.term, commitIndex: raft.commitIndex };
    },
    start: ({ records }) => records.forEach(replay),
    async request(command, call) {
      const { rejected, leader, result } = await raft.handle({ type: 'command', command });
      if (rejected) env.refuse(call, leader);
      else env.reply(call, result);
    },
    async receive(_, request) {
      const reply = await raft.handle({ type: request.kind, ...request });
      env.respond(request, { kind: `${request.kind}-reply`, ...reply });
    },
  };
}
