/** What the library and the command line do with the subject of an exploration, whatever its kind. */
import type { ConsensusProtocol } from '../../../algorithms/consensus/consensus.ts';
import type { SpaceTime } from '../../../report/space-time/space-time.ts';
import type { Walkthrough } from '../../../report/walkthrough/walkthrough.ts';
import type { ExplorationBounds } from '../../../search/explore/bounds.ts';
import { drawReplay } from '../../../search/explore/counterexample/draw-replay.ts';
import { replayTranscript } from '../../../search/explore/counterexample/replay-transcript.ts';
import { CannotExplore, type Exploration } from '../../../search/explore/exploration.ts';
import { type ExplorationRequest, explore } from '../../../search/explore/explore.ts';
import { describeReplay, REFUSALS } from '../../../search/explore/messages.ts';
import { THROWN } from '../../../search/explore/properties/failures.ts';
import type { StateViolation } from '../../../search/explore/properties/invariants.ts';
import type { Stoppable } from '../../../search/explore/search-within.ts';
import type { StoreAlgorithm } from '../../../search/hunt/hunted-algorithm.ts';
import { systemExploration } from '../../../search/protocols/explore/system-exploration.ts';
import { describeSystemReplay, regressionLine } from '../../../search/protocols/messages.ts';
import { parseStored, replayStored } from '../../../search/protocols/search/replay-stored.ts';
import { schemeSystem } from '../../../search/protocols/stores/scheme-system.ts';
import type { SystemDefinition } from '../../../search/protocols/system.ts';
import { refusingPromises } from './refuse-promises.ts';

export interface SubjectReplay {
  readonly violation: StateViolation | undefined;
  /** Absent without a violation. A protocol definition has a walkthrough, and a consensus protocol a diagram. */
  readonly picture: Walkthrough | SpaceTime | undefined;
  readonly steps: readonly string[];
  /** The steps that were impossible. */
  readonly skipped: readonly unknown[];
  readonly report: string;
}

export interface ExplorationSubject {
  readonly name: string;
  readonly bounds: Partial<ExplorationBounds>;
  /** The user's own definition, if it is one. */
  readonly system?: SystemDefinition;
  /** The file extension of its counterexamples. */
  readonly extension: string;
  explore(): Stoppable<Exploration>;
  replay(text: string): SubjectReplay;
  /** The line of a test that holds the whole counterexample. */
  regressionTest?(text: string): string;
}

export const systemSubject = (
  system: SystemDefinition,
  bounds: Partial<ExplorationBounds> = {},
): ExplorationSubject => ({
  name: system.name,
  system,
  bounds,
  extension: 'steps.json',
  regressionTest: regressionLine,
  explore: () => systemExploration({ system, bounds }),
  replay(text) {
    const replay = refusingPromises(() => replayStored(system, parseStored(text)));
    const { found, skipped } = replay;
    const { counterexample, walkthrough } = found ?? {};
    return {
      violation: counterexample && {
        property: counterexample.property,
        detail: counterexample.detail,
        [THROWN]: counterexample[THROWN],
      },
      picture: walkthrough,
      steps: counterexample?.steps ?? [],
      skipped,
      report: describeSystemReplay(system.name, replay),
    };
  },
});

type StoreRequest = Omit<ExplorationRequest, 'protocol'>;

const consensusSubject = (protocol: ConsensusProtocol, request: StoreRequest): ExplorationSubject => ({
  name: protocol.name,
  bounds: request.bounds,
  extension: 'transcript',
  explore: () => explore({ ...request, protocol }),
  replay(text) {
    const replay = replayTranscript(text, protocol, request.invariants);
    const { violation, skipped, steps } = replay;
    return {
      violation,
      picture: violation && drawReplay(replay, violation),
      steps: steps.map((step) => step.text),
      skipped,
      report: describeReplay(protocol.name, replay),
    };
  },
});

/** Throws CannotExplore or BadSystem. */
export function storeSubject(algorithm: StoreAlgorithm, request: StoreRequest): ExplorationSubject {
  if (!('guarantees' in algorithm)) return consensusSubject(algorithm, request);
  const { options, transport, invariants, goals } = request;
  if (invariants ?? goals) throw new CannotExplore(REFUSALS.ownProperties(algorithm.name));
  const { replicas = 3, ...bounds } = request.bounds;
  const subject = systemSubject(schemeSystem(algorithm, options, replicas, transport), bounds);
  return {
    ...subject,
    system: undefined,
    regressionTest: undefined,
    *explore() {
      const found = { ...(yield* subject.explore()), options };
      if (found.verdict !== 'broken') return found;
      // A replay with other options could pass on the unfixed bug.
      const transcript = JSON.stringify({ ...parseStored(found.counterexample.transcript), options });
      return { ...found, counterexample: { ...found.counterexample, transcript } };
    },
    replay(text) {
      const stored = parseStored(text);
      return systemSubject(
        schemeSystem(algorithm, stored?.options ?? options, stored?.nodes?.replica ?? replicas, transport),
      ).replay(text);
    },
  };
}
