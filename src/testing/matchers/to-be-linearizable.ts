/** `expect(history).toBeLinearizable('kv')`. */
import { explainHistory } from '../../report/history/explain-history.ts';
import type { HistoryValue } from '../../verify/history/history-value.ts';
import type { CheckOptions } from '../../verify/linearizability/check-linearizability.ts';
import { checkLinearizable, type History } from '../../verify/linearizability/check-linearizable.ts';
import type { Model } from '../../verify/linearizability/model.ts';
import type { SequentialSpecification } from '../../verify/linearizability/sequential-specification.ts';
import type { MatcherResult } from './matcher.ts';

/**
 * Checks as `checkLinearizable` does. Throws, even under `not`, if the history is malformed or the search budget runs
 * out, because the verdict is then unknown.
 */
export function toBeLinearizable<State extends HistoryValue>(
  received: unknown,
  model: string | Model | SequentialSpecification<State> = 'kv',
  options: CheckOptions = {},
): MatcherResult {
  const checked = checkLinearizable(received as History, model, options);
  const explained = (): string => explainHistory({ file: 'the history', ...checked }, { color: false });
  if (checked.verdict.verdict === 'unknown') throw new Error(explained());
  return { pass: checked.verdict.verdict === 'linearizable', message: explained };
}
