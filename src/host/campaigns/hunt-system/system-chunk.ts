/** The task of a thread in the hunt of a system: one chunk of its search. */
import { narrowSystem, type SystemNarrowing } from '../../../search/protocols/narrow-system.ts';
import { registeredSystems } from '../../../search/protocols/registry.ts';
import { ChunkSearch, type SearchedChunk } from '../../../search/protocols/search/search-chunk.ts';
import { BadSystem } from '../../../search/protocols/system.ts';
import { refusingPromises } from '../explore/refuse-promises.ts';
import type { TaskWatch } from '../threads/serve-tasks.ts';

/** Plain data that determines every run, together with the plug-ins. */
export interface SystemHunt {
  /** The name under which a plug-in has registered the system. */
  readonly system: string;
  readonly narrowing: SystemNarrowing;
  readonly seed: number;
}

export interface SystemChunkTask {
  readonly hunt: SystemHunt;
  readonly chunk: number;
  readonly runs: number;
  /** When the chunk is cut short, as `Date.now()` counts. Default: never. */
  readonly deadline?: number;
}

/** `problem`: the message of a BadSystem, whose class would not survive the way to another thread. */
export type SystemChunkAnswer = SearchedChunk | { readonly problem: string };

export function searchSystemChunk(
  { hunt, chunk, runs, deadline = Number.POSITIVE_INFINITY }: SystemChunkTask,
  watch: TaskWatch,
): SystemChunkAnswer {
  try {
    const search = new ChunkSearch(narrowSystem(registeredSystems.get(hunt.system), hunt.narrowing), hunt, chunk);
    while (search.failure === undefined && search.runs < runs && !watch.stopped() && Date.now() < deadline) {
      refusingPromises(() => search.advance(), search.usage.isAllAsync);
      watch.report(search.runs);
    }
    return search.result();
  } catch (error) {
    if (error instanceof BadSystem) return { problem: error.message };
    throw error;
  }
}

export const systemHuntModule = new URL('./system-hunt-worker.js', import.meta.url);
