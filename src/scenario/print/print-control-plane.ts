/** Prints the control plane. */

import type { ControlPlaneSpec } from '../../services/control-plane/platform.ts';
import { platforms } from '../../services/control-plane/platforms.ts';
import { printRecord, Resolved } from '../decode/record.ts';
import { detectedControlPlane } from '../format/control-plane-shape.ts';
import type { Vocabulary } from '../vocabulary.ts';
import { defaultScenario } from './default-values.ts';
import { printAlgorithm } from './print-algorithm.ts';
import type { Written } from './yaml-layout.ts';
import { differing } from './yaml-layout.ts';

/** RangeError if the vocabulary does not know its detector. */
export const printControlPlane = ({ detection, ...platform }: ControlPlaneSpec, vocabulary: Vocabulary): Written => {
  const printPlatform = ({ name, options }: ControlPlaneSpec) =>
    printAlgorithm('control plane', name, options, platforms);
  if (detection === undefined) return printPlatform(platform);
  const detector = { name: detection.detector, options: detection.options };
  const chosen = new Resolved(
    differing<ControlPlaneSpec>(platform, defaultScenario().controlPlane ?? platform, printPlatform),
  );
  return printRecord(detectedControlPlane(vocabulary), { ...detection, detector, platform: chosen });
};
