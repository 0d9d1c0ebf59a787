/**
 * Probes one member in each period. If it does not respond, other members are asked to probe it, in case only the link
 * between the two is broken. It also serves such requests from others.
 *
 * Source: Das et al. 2002, §3.1; hashicorp/memberlist, state.go (probeNode). With Lifeguard's LHA-Probe, a helper that
 * gets no response sends a nack. A prober that does not even get the nacks has reason to doubt its own health.
 */
import type { Micros } from '../../../core/time.ts';
import type { ProcessId } from '../../environment.ts';
import { firstId } from '../../incarnation.ts';
import type { DetectorEnvironment } from '../detector.ts';
import type { Awareness } from './awareness.ts';
import type { News, PingRequest, Signal } from './messages.ts';
import type { PeerState, PeerStates } from './peer-states.ts';
import type { SwimOptions } from './swim.ts';

export interface ProberParts {
  readonly options: Pick<SwimOptions, 'probeTimeout' | 'probeInterval' | 'indirectProbes' | 'targets' | 'buddy'>;
  readonly opinions: PeerStates;
  readonly awareness: Awareness;
  /** Piggybacks the queued updates, or `only` that one. */
  send(to: ProcessId, kind: Signal['kind'], sequence: number, only?: News): void;
  ask(to: ProcessId, sequence: number, target: ProcessId): void;
  /** Timers that call `unanswered()`, `periodOver()` and `helpedInVain(peer)`. */
  setTimers(unanswered: Micros, periodOver: Micros): void;
  cancelTimers(): void;
  setHelpTimer(peer: number, delay: Micros): void;
}

export interface Prober {
  /** The probed member has not responded in time. */
  readonly isWorried: boolean;
  /** A period begins. */
  begin(): void;
  unanswered(): void;
  periodOver(): void;
  ack(sequence: number): void;
  nack(sequence: number): void;
  /** Another member asks for a probe. */
  help(asker: PeerState, request: PingRequest): void;
  helpedInVain(asker: number): void;
}

interface Probe {
  readonly target: PeerState;
  /**
   * The target's incarnation number when the probe began. A refutation since then overrides this probe's accusation.
   */
  readonly incarnation: number;
  readonly sequence: number;
  asked: number;
  nacks: number;
}

interface Help {
  readonly asker: ProcessId;
  readonly request: PingRequest;
  /** The sequence number of the ping sent for the requester. */
  readonly sequence: number;
  /** A later answer is not passed on. */
  readonly until: Micros;
}

/**
 * A share of the probe timeout, so that the nack arrives before the period ends. memberlist waits for the whole
 * timeout, which is too late with its defaults.
 */
const NACK_AFTER = 0.8;

export function createProber(environment: DetectorEnvironment, parts: ProberParts): Prober {
  const { options, opinions, awareness, send } = parts;
  const { self } = environment;
  const order = [...opinions.peers];
  let next = order.length;
  let sequence = firstId(environment);
  let probe: Probe | undefined;
  /** A period should have begun while the one before was still going on. */
  let isLate = false;
  /** By asker: the last request of each. */
  const helps: (Help | undefined)[] = opinions.peers.map(() => undefined);

  function shuffle(): void {
    for (let i = order.length - 1; i > 0; i--) {
      const j = Math.floor(environment.random() * (i + 1));
      [order[i], order[j]] = [order[j], order[i]];
    }
  }

  function nextTarget(): PeerState | undefined {
    if (options.targets === 'random') return opinions.choose(1, ({ state }) => state !== 'dead')[0];
    // The rest of this round and all of the next.
    for (let looked = 0; looked < 2 * order.length; looked++) {
      if (next === order.length) {
        shuffle();
        next = 0;
      }
      const peer = order[next++];
      if (peer.state !== 'dead') return peer;
    }
    return undefined;
  }

  function begin(): void {
    if (probe !== undefined) {
      isLate = true;
      return;
    }
    const target = nextTarget();
    if (target === undefined) return;
    const { process, incarnation, state } = target;
    probe = { target, incarnation, sequence: ++sequence, asked: 0, nacks: 0 };
    const accusation: News | undefined =
      options.buddy && state === 'suspect' ? { state, member: process, incarnation, from: self } : undefined;
    parts.setTimers(options.probeTimeout, awareness.factor * options.probeInterval);
    send(process, 'swim/ping', sequence, accusation);
  }

  function end(): void {
    probe = undefined;
    parts.cancelTimers();
    if (!isLate) return;
    isLate = false;
    begin();
  }

  return {
    get isWorried() {
      return probe !== undefined && probe.asked > 0;
    },
    begin,
    unanswered() {
      if (probe === undefined) return;
      const { target } = probe;
      const others = opinions.choose(options.indirectProbes, (peer) => peer !== target && peer.state === 'alive');
      probe.asked = others.length;
      for (const { process } of others) parts.ask(process, probe.sequence, target.process);
    },
    periodOver() {
      if (probe === undefined) return;
      const { target, incarnation, asked, nacks } = probe;
      awareness.change(asked > 0 ? asked - nacks : 1);
      opinions.hear({ state: 'suspect', member: target.process, incarnation, from: self });
      end();
    },
    ack(answered) {
      if (probe?.sequence === answered) {
        awareness.change(-1);
        end();
        return;
      }
      const number = helps.findIndex((help) => help?.sequence === answered);
      const help = helps[number];
      if (help === undefined || environment.now() > help.until) return;
      helps[number] = undefined;
      send(help.asker, 'swim/ack', help.request.sequence);
    },
    nack(answered) {
      if (probe?.sequence === answered) probe.nacks++;
    },
    help({ process, number }, request) {
      helps[number] = {
        asker: process,
        request,
        sequence: ++sequence,
        until: environment.now() + options.probeTimeout,
      };
      send(request.target, 'swim/ping', sequence);
      if (request.nack) parts.setHelpTimer(number, Math.round(NACK_AFTER * options.probeTimeout));
    },
    helpedInVain(number) {
      const help = helps[number];
      // An answer within the probe timeout is still passed on.
      if (help !== undefined) send(help.asker, 'swim/nack', help.request.sequence);
    },
  };
}
