/** A group of members that watch over each other, and a control plane that does so with its machines. */
import type { NodePlan } from '../../../cluster/topology.ts';
import type { ControlPlaneSpec } from '../../../services/control-plane/platform.ts';
import { platforms } from '../../../services/control-plane/platforms.ts';
import type { DetectorSpec, MembershipSpec } from '../../../services/membership/membership.ts';
import { differing, type Mapping, mapping, unspoken, unspokenService, type Written } from '../../print/lay-out.ts';
import { unlessEverywhere } from '../../print/node-list.ts';
import { printAlgorithm } from '../../print/print-algorithm.ts';
import { printDistribution } from '../../print/print-distribution.ts';
import type { Vocabulary } from '../../vocabulary.ts';

const detectorFields = (
  { detector, options, transport, messageCost }: DetectorSpec,
  { detection }: Vocabulary,
): (readonly [string, Written | undefined])[] => {
  const standard = unspokenService('membership');
  return [
    ['detector', printAlgorithm('failure detector', detector, options, detection)],
    ['transport', differing(transport, standard.transport, String)],
    ['messageCost', differing(messageCost, standard.messageCost, printDistribution)],
  ];
};

/** RangeError if the vocabulary does not know its detector. */
export const printMembership = (spec: MembershipSpec, servers: readonly NodePlan[], vocabulary: Vocabulary): Mapping =>
  mapping(['kind', spec.kind], ['nodes', unlessEverywhere(spec.nodes, servers)], ...detectorFields(spec, vocabulary));

/** RangeError if the vocabulary does not know its detector. */
export const printControlPlane = ({ detection, ...platform }: ControlPlaneSpec, vocabulary: Vocabulary): Written => {
  const printPlatform = ({ name, options }: ControlPlaneSpec) =>
    printAlgorithm('control plane', name, options, platforms);
  if (detection === undefined) return printPlatform(platform);
  return mapping(...detectorFields(detection, vocabulary), [
    'platform',
    differing<ControlPlaneSpec>(platform, unspoken().controlPlane ?? platform, printPlatform),
  ]);
};
