/** Connects an elector to the simulated network and disk. */
import type { NodePlace } from 'fivenines';
import type { AsyncEnvironment, AsyncProcess } from 'fivenines/testing';
import { BrokenElector, Elector } from './elector.ts';

export type State = Pick<Elector, 'votedIn' | 'termsWon'>;
type Request = { kind: 'requestVote'; term: number };
type Names = { replies: { requestVote: { kind: 'vote'; granted: boolean } } };

export default function create(
  env: AsyncEnvironment<Request, number, Names>,
  { peers, options }: NodePlace,
): AsyncProcess<State, never, Request, number> {
  const elector = new (options.broken ? BrokenElector : Elector)({
    peers,
    saveVote: (term) => env.persist(term),
    async requestVote(peer, term) {
      const reply = await env.ask(peer, { kind: 'requestVote', term }, { timeout: 100_000 });
      return reply?.granted ?? false;
    },
  });
  return {
    get state() {
      return { votedIn: elector.votedIn, termsWon: elector.termsWon };
    },
    start({ records }) {
      elector.votedIn = Math.max(0, ...records);
    },
    async receive(_, request) {
      env.respond(request, { kind: 'vote', granted: await elector.vote(request.term) });
    },
  };
}
