/**
 * Registers the built-in kinds of services. No layer below imports a kind, so every entry point imports this module. The order is that
 * of installation, which determines process ids and thus fingerprints: add new kinds at the end.
 */

import { addServiceKind } from '../services/registry.ts';
import { batch } from './batch/index.ts';
import { external } from './external/index.ts';
import { fileSystem } from './file-system/index.ts';
import { membership } from './membership/index.ts';
import { pool } from './pool/index.ts';
import { program } from './program/index.ts';
import { queue } from './queue/index.ts';
import { store } from './replicated-store/index.ts';
import { shardedStore } from './sharded-store/index.ts';
import { workerGroup } from './worker-group/index.ts';

// The published types need these modules, in which the kinds extend `ServiceSpecs`, `RunResult` and `Summary`.
export type * from './batch/index.ts';
export type * from './external/index.ts';
export type * from './file-system/index.ts';
export type * from './membership/index.ts';
export type * from './pool/index.ts';
export type * from './program/index.ts';
export type * from './queue/index.ts';
export type * from './replicated-store/index.ts';
export type * from './sharded-store/index.ts';
export type * from './worker-group/index.ts';

addServiceKind(store);
addServiceKind(pool);
addServiceKind(batch);
addServiceKind(workerGroup);
addServiceKind(membership);
addServiceKind(external);
addServiceKind(shardedStore);
addServiceKind(fileSystem);
addServiceKind(program);
addServiceKind(queue);
