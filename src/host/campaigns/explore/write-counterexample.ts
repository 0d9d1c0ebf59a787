/** The files of a counterexample that is a list of steps. They are named after the property, and numbered from its second one on. */
import { readFileSync } from 'node:fs';
import { renderSpaceTime } from '../../../report/space-time/render-space-time.ts';
import { renderWalkthrough } from '../../../report/walkthrough/render-walkthrough.ts';
import { claimName } from '../../files/output/claim-name.ts';
import type { OutputFolder } from '../../files/output/output-folder.ts';
import { readBuilt, readLicences } from '../../files/read-built.ts';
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

export async function writeCounterexample(
  folder: OutputFolder,
  found: CounterexampleToWrite,
): Promise<CounterexampleFiles> {
  const { subject, transcript, isShortest, report, replayOf } = found;
  const { violation, picture } = subject.replay(transcript);
  if (violation === undefined || picture === undefined)
    throw new Error(`${report}\nThis counterexample does not replay, so ${subject.name} is not deterministic.`);
  // The user's own invariants may have any name.
  const name = violation.property.replaceAll(/[^\w-]+/g, '-').slice(0, NAME_LENGTH_MAX);
  // Two subjects can fail with the same steps, which do not name theirs.
  const signature = `\nSubject: ${subject.name}\n`;
  const stem = claimName(folder, name, {
    ending: `.${subject.extension}`,
    content: transcript,
    siblings: ['.txt', '.html'],
    isOwn: (other) =>
      !folder.has(`${other}.txt`) || readFileSync(folder.pathOf(`${other}.txt`), 'utf8').includes(signature),
  });
  const path = folder.pathOf(stem);
  const files = { transcript: `${path}.${subject.extension}`, trace: `${path}.txt`, page: `${path}.html` };
  const command = replayOf(files.transcript);
  // Before the page is awaited, so that a concurrent check finds the signature.
  folder.write(`${stem}.txt`, `${report}${signature}Replay: ${command}\n`);
  const kind = isShortest ? 'a shortest counterexample' : 'a counterexample';
  const page =
    'lanes' in picture
      ? await renderSpaceTime({ ...picture, command }, packageVersion(), { kind, isValid: false })
      : await renderWalkthrough(picture, {
          version: packageVersion(),
          origin: `${kind} of ${subject.name}`,
          script: readBuilt('walkthrough-page.js'),
          licences: readLicences('walkthrough-page'),
          command,
          test: subject.regressionTest?.(transcript),
        });
  folder.write(`${stem}.html`, page);
  return files;
}
