/**
 * `controlPlane`: a platform by its name, or with some of its delays changed; with a failure detector in place of its heartbeats; or
 * `none`, which is also written `off`.
 */

import type { ControlPlaneSpec } from '../../engine/service-runtime/control-plane/platform.ts';
import { platforms } from '../../engine/service-runtime/control-plane/platforms.ts';
import { algorithmShape } from '../decode/algorithm-shape.ts';
import { isNone, NONE_SCHEMA } from '../decode/none.ts';
import { record, withDefault } from '../decode/record.ts';
import type { Shape } from '../decode/shape.ts';
import { DEFAULTS } from '../defaults.ts';
import type { Vocabulary } from '../vocabulary.ts';
import { entryOf } from '../yaml/tree.ts';
import { detectorFields } from './detector-fields.ts';

const platform = algorithmShape('control plane', platforms, { pluggable: false });

export const detectedControlPlane = (vocabulary: Vocabulary) =>
  record('a control plane such as {detector: swim}', {
    ...detectorFields(vocabulary),
    platform: withDefault(
      platform,
      DEFAULTS.controlPlane,
      'with `detector`: the platform whose rules apply after the detection, such as the time until work is rescheduled',
    ),
  });

export const controlPlaneShape = (vocabulary: Vocabulary): Shape<ControlPlaneSpec | 'off'> => {
  const detected = detectedControlPlane(vocabulary);
  return {
    what: `${platform.what}; or {detector: …}, or none`,
    schema: (definitions) => ({
      anyOf: [NONE_SCHEMA, { const: 'off' }, platform.schema(definitions), detected.schema(definitions)],
    }),
    decode(node, reporter) {
      if (isNone(node) || (node.type === 'scalar' && node.text === 'off')) return 'off';
      const isDetected =
        node.type === 'map' && ['detector', 'platform'].some((key) => entryOf(node, key) !== undefined);
      if (!isDetected) return platform.decode(node, reporter);
      const decoded = detected.decode(node, reporter);
      if (decoded === undefined) return undefined;
      const { detector, transport, messageCost, platform: chosen } = decoded;
      return {
        ...chosen,
        detection: { detector: detector.name, options: detector.options, transport, messageCost },
      };
    },
  };
};
