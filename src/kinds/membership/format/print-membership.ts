/** Prints a group of members. */

import { unlessEverywhere } from '../../../scenario/print/node-list.ts';
import { printAlgorithm } from '../../../scenario/print/print-algorithm.ts';
import { printDistribution } from '../../../scenario/print/print-distribution.ts';
import { differing, type Mapping, mapping, type Written } from '../../../scenario/print/yaml-layout.ts';
import type { PrintContext } from '../../../scenario/service-format.ts';
import type { Vocabulary } from '../../../scenario/vocabulary.ts';
import type { DetectorSpec, MembershipSpec } from '../membership.ts';

export const printDetector = (
  { detector, options, transport, messageCost }: DetectorSpec,
  standard: DetectorSpec,
  { detection }: Vocabulary,
): (readonly [string, Written | undefined])[] => {
  return [
    ['detector', printAlgorithm('failure detector', detector, options, detection)],
    ['transport', differing(transport, standard.transport, String)],
    ['messageCost', differing(messageCost, standard.messageCost, printDistribution)],
  ];
};

/** RangeError if the vocabulary does not know its detector. */
export const printMembership = (
  spec: MembershipSpec,
  standard: MembershipSpec,
  { servers, scope, vocabulary }: PrintContext,
): Mapping =>
  mapping(
    ['kind', spec.kind],
    ['nodes', unlessEverywhere(spec.nodes, servers, scope)],
    ...printDetector(spec, standard, vocabulary),
  );
