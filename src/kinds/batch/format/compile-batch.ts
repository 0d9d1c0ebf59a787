/** Batch clusters with their machines found and every default filled in. */

import {
  type DraftOf,
  type ServiceContext,
  serviceNodes,
  valuesForNodes,
} from '../../../scenario/compile/service-context.ts';
import { quantity } from '../../../scenario/decode/quantity.ts';
import { decodeDefault } from '../../../scenario/decode/record.ts';
import { DEFAULTS } from '../../../scenario/defaults.ts';
import type { BatchSpec } from '../batch.ts';
import type { BatchDraft } from './batch-shape.ts';

export const standardMemory = decodeDefault(quantity('size'), DEFAULTS.memory.text);

export const compileBatch = (
  { name, key, draft }: DraftOf<BatchDraft>,
  { places, reporter }: ServiceContext,
): BatchSpec => {
  const { memory, scheduler, speculation } = draft;
  const nodes = serviceNodes(name, key, draft.nodes, places, reporter);
  return {
    kind: 'batch',
    name,
    nodes,
    memory: valuesForNodes(memory, 'memory', nodes, standardMemory().value, places, reporter),
    scheduler: scheduler.name,
    options: scheduler.options,
    ...(speculation === undefined ? {} : { speculation }),
  };
};
