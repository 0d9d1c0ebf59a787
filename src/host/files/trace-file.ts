/**
 * Writes the observations of one run to a file, in pieces, under a temporary name until it is whole. A trace that has
 * reached its limit ends there and says so.
 */
import { closeSync, openSync, rmSync, writeSync } from 'node:fs';
import { dirname } from 'node:path';
import type { Micros } from '../../core/time.ts';
import { formatBytes } from '../../core/units/format-quantity.ts';
import type { Observation, ObservationKind } from '../../engine/kernel/observation.ts';
import type { Trace } from '../../engine/kernel/trace.ts';
import { kindReports } from '../../report/kind-report.ts';
import { createPerfetto } from '../../report/trace/perfetto.ts';
import { createJsonLines, isWithin, type TraceWindow } from '../../report/trace/trace-format.ts';
import { printQuantity } from '../../scenario/print/print-quantity.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { renameFile } from './rename-file.ts';
import { makeFolder, temporaryName } from './write-file.ts';

/**
 * What ui.perfetto.dev opens: a browser gives a page about 2 GB, and a trace takes there up to four times its size
 * (perfetto.dev, "Visualising large traces").
 */
export const BROWSER_LIMIT = 512 * 1024 * 1024;

export interface TraceRequest {
  readonly file: string;
  /** Default: all of the run. */
  readonly window?: TraceWindow;
  /** Bytes that the file may have; default: what a browser opens. */
  readonly limit?: number;
}

/** What became of it. */
export interface TraceOutcome {
  /**
   * The simulated time at which the trace ended because it was full. A following trace starts exactly there. Absent: it
   * covers its whole window.
   */
  readonly fullAt?: Micros;
  /** There is nothing in it but skipped time. */
  readonly isSkipped: boolean;
}

export interface TraceFile {
  watch(trace: Trace): void;
  /** Gives the file its name. */
  close(): TraceOutcome;
  /** Leaves nothing behind. */
  discard(): void;
}

/** A trace also has the observations that a kind of service can draw. */
const SHARED_KINDS = [
  ...(['node', 'fault', 'protocol', 'apply', 'operation', 'message', 'disk', 'skip', 'maintenance'] as const),
  ...(['attempt', 'routing', 'scaling', 'release', 'instance', 'upgrade'] as const),
  ...(['suspicion', 'alert', 'repair', 'output', 'security', 'ca-rotation', 'audit'] as const),
];
const BUFFER_LENGTH = 1 << 20;
/** Once this share of the limit is written, the trace's end can be predicted. */
const FORESEEABLE_SHARE = 1 / 64;
/** The share of the limit that is reserved for the end of the file. */
const RESERVED_SHARE = 1 / 64;

/** `.jsonl` gives JSON Lines, anything else the Chrome trace-event format. `foresee`: told once when it will be full too early. */
export function openTraceFile(
  { file, window = {}, limit = BROWSER_LIMIT }: TraceRequest,
  { topology, duration }: Scenario,
  foresee: (fullAt: Micros) => void,
): TraceFile {
  makeFolder(dirname(file));
  const temporary = temporaryName(file);
  const descriptor = openSync(temporary, 'w');
  const nodes = topology.nodes.map(({ name }) => name);
  const format = file.endsWith('.jsonl') ? createJsonLines({ window }) : createPerfetto({ nodes, window });
  const bufferLength = Math.min(BUFFER_LENGTH, limit * FORESEEABLE_SHARE);
  const end = Math.min(window.to ?? Infinity, duration);
  let buffer = format.header();
  let written = 0;
  let open = true;
  let begin: Micros | undefined;
  let latest: Micros = -Infinity;
  let isFull = false;
  let fullAt: Micros | undefined;
  let isForeseen = false;
  let isSkipped = true;

  const shut = () => {
    if (open) closeSync(descriptor);
    open = false;
  };
  const flush = () => {
    written += writeSync(descriptor, buffer);
    buffer = '';
  };
  const lookAhead = (now: Micros, since: Micros) => {
    if (isForeseen || written < limit * FORESEEABLE_SHARE) return;
    const full = since + ((now - since) * limit) / written;
    if (full >= end) return;
    isForeseen = true;
    foresee(full);
  };
  const observe = (observation: Observation) => {
    if (fullAt !== undefined) return;
    // What happens at one time stays together, so that the next trace goes on exactly there.
    if (isFull && observation.time > latest) {
      fullAt = observation.time;
      return;
    }
    latest = observation.time;
    buffer += format.observation(observation);
    if (!isWithin(window, observation)) return;
    begin ??= Math.max(observation.time, window.from ?? -Infinity);
    if (observation.kind !== 'skip') isSkipped = false;
    if (buffer.length < bufferLength) return;
    flush();
    if (written < limit * (1 - RESERVED_SHARE) - bufferLength) lookAhead(observation.time, begin);
    else isFull = true;
  };

  return {
    watch(trace) {
      const drawn = kindReports().flatMap((report) => Object.keys(report.trace?.events ?? {}) as ObservationKind[]);
      for (const kind of new Set([...SHARED_KINDS, ...drawn])) trace.subscribe(kind, observe);
    },
    close() {
      buffer += format.footer(
        fullAt === undefined
          ? undefined
          : `size limit of ${formatBytes(limit)} reached, --trace-from=${printQuantity('duration', fullAt)} traces the rest`,
      );
      flush();
      shut();
      renameFile(temporary, file);
      return { fullAt, isSkipped };
    },
    discard() {
      shut();
      rmSync(temporary, { force: true });
    },
  };
}
