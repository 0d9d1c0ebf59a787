/** The files of a counterexample that is a list of steps. They are named after the property, and replace earlier ones. */
import { join } from 'node:path';
import { renderSpaceTime } from '../../../report/space-time/render-space-time.ts';
import { renderWalkthrough } from '../../../report/walkthrough/render-walkthrough.ts';
import { readBuilt } from '../../files/read-built.ts';
import { writeFileWhole } from '../../files/write-file.ts';
import { packageVersion } from '../../process/package-version.ts';
import type { ExplorationSubject } from './subject.ts';

export interface CounterexampleFiles {
  /** The steps, for `explore --replay`, `replayCounterexample` and `checkTranscript`. */
  readonly transcript: string;
  /** The annotated trace. */
  readonly trace: string;
  /** The page with the space–time diagram. */
  readonly page: string;
}

export interface CounterexampleToWrite {
  readonly subject: ExplorationSubject;
  /** The steps, as the subject replays them. */
  readonly transcript: string;
  readonly isShortest?: boolean;
  /** The report of the exploration, with the annotated trace. */
  readonly report: string;
  /** What a reader types to replay the transcript with this name. */
  readonly replayOf: (transcript: string) => string;
}

const NAME_LENGTH_MAX = 80;

export async function writeCounterexample(folder: string, found: CounterexampleToWrite): Promise<CounterexampleFiles> {
  const { subject, transcript, isShortest, report, replayOf } = found;
  const { violation, picture } = subject.replay(transcript);
  if (violation === undefined || picture === undefined)
    throw new Error(`${report}\nThis counterexample does not replay, so ${subject.name} is not deterministic.`);
  // The user's own invariants may have any name.
  const stem = join(folder, violation.property.replaceAll(/[^\w-]+/g, '-').slice(0, NAME_LENGTH_MAX));
  const files = { transcript: `${stem}.${subject.extension}`, trace: `${stem}.txt`, page: `${stem}.html` };
  const command = replayOf(files.transcript);
  const kind = isShortest ? 'a shortest counterexample' : 'a counterexample';
  const page =
    'lanes' in picture
      ? await renderSpaceTime({ ...picture, command }, packageVersion(), { kind, isValid: false })
      : await renderWalkthrough(picture, {
          version: packageVersion(),
          origin: `${kind} of ${subject.name}`,
          script: readBuilt('walkthrough-page.js'),
          command,
          test: subject.regressionTest?.(transcript),
        });
  writeFileWhole(files.transcript, transcript);
  writeFileWhole(files.trace, `${report}\nReplay: ${command}\n`);
  writeFileWhole(files.page, page);
  return files;
}
