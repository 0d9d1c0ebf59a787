/** A thread that does as it is told, once or always. */
import { existsSync, writeFileSync } from 'node:fs';
import { answerTasks } from '../../../../dist/host/campaigns/threads/answer-tasks.js';

answerTasks(({ say, once }, watch) => {
  if (once !== undefined && existsSync(once)) return 'the second time';
  if (once !== undefined) writeFileSync(once, '');
  watch.report(0.5);
  if (say === 'exit') process.exit(3);
  if (say === 'throw') throw new RangeError('no such thing');
  if (say === 'throw a function') throw Object.assign(new Error('uncloneable'), { why: () => 'because' });
  if (say === 'run on') while (!watch.stopped());
  if (say === 'run for ever') for (;;);
  return say;
});
