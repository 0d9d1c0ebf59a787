/**
 * The timers of all processes: event handles by process and timer id. The first few ids, which is all that most
 * protocols use, stand side by side in one array. The next ids, for clients that number calls by slot, have one array
 * per process. All others are in a map, which forgets them when they have fired.
 */
import type { ProcessId, TimerId } from '../algorithms/environment.ts';
import { cacheAlignedArray, enlarged } from '../core/cache-aligned-array.ts';
import type { EventHandle } from '../kernel/event-queue.ts';

const FIRST = 4;
const LOW_IDS = 1 << 16;
/** It fired while the node was paused and waits for the process. No event has this handle. */
export const HELD: EventHandle = -1;

interface FurtherTimers {
  /** By id less `FIRST`. */
  readonly low: EventHandle[];
  readonly high: Map<TimerId, EventHandle>;
}

export class Timers {
  private first = cacheAlignedArray(16 * FIRST);
  private readonly further: (FurtherTimers | undefined)[] = [];

  /** Before any other call for it. Ids are handed out from 0, in order. */
  addProcess(process: ProcessId): void {
    this.further.push(undefined);
    if (process * FIRST < this.first.length) return;
    this.first = enlarged(this.first);
  }

  /** 0 if there is none. */
  get(process: ProcessId, id: TimerId): EventHandle {
    return id >= 0 && id < FIRST ? this.first[process * FIRST + id] : this.getFurther(process, id);
  }

  set(process: ProcessId, id: TimerId, handle: EventHandle): void {
    if (id >= 0 && id < FIRST) this.first[process * FIRST + id] = handle;
    else this.setFurther(process, id, handle);
  }

  /** Whether a timer that was cancelled may keep its handle, to be set again: not where they would pile up. */
  keeps(id: TimerId): boolean {
    return id < LOW_IDS;
  }

  /** Visits low ids in ascending order, then the others in the order in which they were armed. */
  forEach(process: ProcessId, visit: (handle: EventHandle) => void): void {
    const further = this.further[process];
    for (let id = 0; id < FIRST; id++)
      if (this.first[process * FIRST + id] > 0) visit(this.first[process * FIRST + id]);
    if (further === undefined) return;
    for (const handle of [...further.low, ...further.high.values()]) if (handle > 0) visit(handle);
  }

  clear(process: ProcessId): void {
    this.first.fill(0, process * FIRST, (process + 1) * FIRST);
    this.further[process] = undefined;
  }

  private getFurther(process: ProcessId, id: TimerId): EventHandle {
    // An event could not carry it.
    if (id !== (id | 0)) throw new RangeError(`timer ids are whole numbers below 2^31, not ${id}`);
    const further = this.further[process];
    if (further === undefined) return 0;
    return (id >= 0 && id < LOW_IDS ? further.low[id - FIRST] : further.high.get(id)) ?? 0;
  }

  private setFurther(process: ProcessId, id: TimerId, handle: EventHandle): void {
    let further = this.further[process];
    if (further === undefined) {
      further = { low: [], high: new Map() };
      this.further[process] = further;
    }
    const { low, high } = further;
    if (id >= 0 && id < LOW_IDS) {
      while (low.length <= id - FIRST) low.push(0);
      low[id - FIRST] = handle;
    } else if (handle === 0) high.delete(id);
    else high.set(id, handle);
  }
}
