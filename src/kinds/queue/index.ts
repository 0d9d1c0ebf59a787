import { addServiceKind } from '../../services/registry.ts';
import type { Kind } from '../kind.ts';
import { queueFormat } from './format/format.ts';
import { queueKind } from './kind.ts';
import type { QueueSummary, RunQueue } from './measure/queue-metrics.ts';
import type { QueueServiceSpec } from './queue.ts';
import { queueChecks } from './verify/checks.ts';
import { messagesKept } from './verify/messages-kept.ts';

// The published types need its observation.
export type * from './verify/messages-kept.ts';

declare module '../../services/service.ts' {
  interface ServiceSpecs {
    queue: QueueServiceSpec;
  }
}

declare module '../../measure/result.ts' {
  interface RunResult {
    readonly queues?: Readonly<Record<string, RunQueue>>;
  }
  interface Summary {
    readonly queues?: Readonly<Record<string, QueueSummary>>;
  }
}

export const queue: Kind = {
  ...queueKind,
  format: queueFormat,
  checks: queueChecks,
  invariants: [messagesKept],
  hunt: {},
};

addServiceKind(queue);
