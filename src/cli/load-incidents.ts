/** Decides whether the file of `fivenines load` is a table of incidents, and reads it if so. */

import { RECORDING_FORMATS } from '../scenario/files/formats/registry.ts';
import {
  INCIDENT_PARAMETERS,
  type IncidentReading,
  type IncidentTable,
  incidentTableShape,
  looksLikeIncidents,
  mayHoldIncidents,
  namesIncidents,
  readIncidentTable,
} from '../scenario/files/incidents/incident-table.ts';
import { messages } from '../scenario/files/messages.ts';
import { sentenceOf } from '../scenario/files/recording/ambiguous-reading.ts';
import { type FileText, UnreadableRest } from '../scenario/files/scenario-source.ts';
import { spanFormatOf } from '../scenario/files/spans/span-formats.ts';
import { recordedFile } from '../scenario/files/table/recorded-file.ts';
import { RecordingError } from '../scenario/files/table/table.ts';
import { createReporter, type Reporter } from '../scenario/problems/reporter.ts';
import { entryOf, type MapNode } from '../scenario/yaml/tree.ts';

export interface LoadedIncidents {
  readonly table: IncidentTable;
  readonly reading: IncidentReading;
}

/** Undefined if the file is to be read as load, or after reporting a problem. `options` are the flags as a scenario's keys. */
export function loadIncidents(
  options: MapNode,
  kind: string | undefined,
  text: FileText,
  reporter: Reporter,
): LoadedIncidents | undefined {
  const isTold = kind === 'incidents' || options.entries.some(({ key }) => key.text in INCIDENT_PARAMETERS);
  // `--end` alone describes jobs.
  if (!isTold && (kind !== undefined || entryOf(options, 'end') !== undefined)) return undefined;
  const trial = isTold ? reporter : createReporter();
  const reading = incidentTableShape.decode(options, trial) as IncidentReading | undefined;
  if (reading === undefined || trial.problems.length > 0) return undefined;
  const at = (key: string) => entryOf(options, key)?.value ?? options;
  let isMeant = isTold;
  try {
    const file = recordedFile(reading.file, text);
    if (!isTold) {
      if (
        !mayHoldIncidents(file) ||
        spanFormatOf(file.head) ||
        RECORDING_FORMATS.some((format) => format.open(file, reading))
      )
        return undefined;
      isMeant = namesIncidents(file);
      const table = readIncidentTable(file, reading, { at, reporter: trial });
      if (!looksLikeIncidents(file, table)) return undefined;
    }
    return { table: readIncidentTable(file, reading, { at, reporter }), reading };
  } catch (error) {
    if (!(error instanceof RecordingError || error instanceof UnreadableRest)) throw error;
    if (!isMeant) return undefined;
    if (error instanceof RecordingError) reporter.report(error.span, sentenceOf(error, 'flags'));
    else reporter.report(options, messages.unreadableFile(reading.file, error.message));
    return undefined;
  }
}
