/**
 * A *limiting default* is a value that a file need not state, and that limits or protects something, such as a timeout or a retry budget.
 * It declares a counter of how often it acted, and an alternative. docs/design/defaults.md has the method.
 */

import type { RunResult } from '../../engine/measure/result.ts';
import type { CompareChange } from '../../scenario/compare-spec.ts';
import type { FileContext } from '../written-calls.ts';

export interface DefaultKey {
  readonly path: string;
  /** The default, as YAML. The key is used only if the file lacks it, and if writing this value changes nothing. */
  readonly value: string;
  /** How to write a value, if the file has a short form above the key. Default: at `path`. */
  settings?(value: string): CompareChange['settings'];
}

export interface LimitingDefault {
  /** A noun, such as `retry budget`. */
  readonly name: string;
  /** A plural noun, such as `refused retries`. No other default has the same. */
  readonly counter: string;
  /** As YAML. */
  readonly alternative: string;
  /** It is tried instead if faults and changes caused most of the loss, or if time is extrapolated. */
  readonly mildAlternative?: string;
  /** It makes requests wait, so in a run without losses its count is compared with all requests. */
  readonly delays?: true;
  /** By subject, such as the name of a service. Default: those of `RunResult.limitCounts` under `counter`. */
  counts?(run: RunResult): Readonly<Record<string, number>>;
  /** The keys that set it for a subject. */
  keys(subject: string, context: FileContext): readonly DefaultKey[];
}

export interface KindWithDefaults {
  /** Those of the callers of a service, of faults and of the options of algorithms are declared for every kind. */
  readonly limitingDefaults?: readonly LimitingDefault[];
}
