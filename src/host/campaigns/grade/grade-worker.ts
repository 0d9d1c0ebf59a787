/** A thread that judges one student's rule. It is never used for a second one. */
import { freezeBuiltIns } from '../../../algorithms/one-function/freeze-built-ins.ts';
import { judgeRule, type RuleVerdict } from '../../../search/protocols/lab/judge-rule.ts';
import { wantedRule } from '../../../search/protocols/lab/messages.ts';
import { loadLab } from '../../plugins/load-lab.ts';
import { compileOneFunction, logOfFile } from '../../plugins/one-function-files.ts';
import { answerTasks } from '../threads/answer-tasks.ts';

export interface GradeTask {
  /** See `loadLab`. */
  readonly lab: string;
  /** An absolute path. */
  readonly file: string;
  readonly seed: number;
  readonly runs: number;
}

/** Its progress is its runs, with a fraction that changes while a failure is shrunk. It is 0 until the student's code may run. */
answerTasks(async ({ lab: word, file, seed, runs }: GradeTask, watch): Promise<RuleVerdict> => {
  const { lab } = await loadLab(word);
  const factory = compileOneFunction(file, wantedRule(lab)).runInThisContext();
  freezeBuiltIns();
  let signs = 1;
  const onProgress = (made: number): void => watch.report(made + 1 / ++signs);
  onProgress(0);
  return judgeRule(lab, { factory, log: logOfFile(file) }, { seed, runs, onProgress });
});
