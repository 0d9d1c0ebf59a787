/** The metrics that the keys of `compare` can name, in full or by a short name. */

import { knownName } from '../../engine/measure/combine/other-percentiles.ts';
import { messages } from '../messages.ts';
import type { Reporter } from '../problems/reporter.ts';
import type { Span } from '../problems/source-text.ts';
import type { Scenario } from '../scenario.ts';
import { type ResolvedMetric, resolveMetric } from '../short-names/resolve-metric.ts';
import { reportUnknownMetric } from './compile-expectations.ts';
import { type MetricUnit, unitOfMetric } from './known-metrics.ts';

export interface ComparedMetrics {
  /** By full name. It has an unusual percentile once `read` has returned it. */
  readonly units: ReadonlyMap<string, MetricUnit>;
  resolve(written: string): ResolvedMetric;
  /** The full name and the unit. Undefined if the name has no meaning or several, which is reported. */
  read(written: string, at: Span): { readonly name: string; readonly unit: MetricUnit } | undefined;
}

export interface MeasuredVariant {
  /** Undefined where it has problems of its own. */
  readonly scenario: Scenario | undefined;
  readonly metrics: ReadonlyMap<string, MetricUnit>;
}

/** `compileVariants` is called at most once, and only for a name that is no full name. */
export function comparedMetrics(
  known: ReadonlyMap<string, MetricUnit>,
  compileVariants: () => readonly MeasuredVariant[],
  reporter: Reporter,
): ComparedMetrics {
  const units = new Map(known);
  let variants: { readonly names: readonly string[]; readonly scenarios: readonly Scenario[] } | undefined;
  const resolve = (written: string): ResolvedMetric => {
    const metric = knownName(written, known);
    if (metric !== undefined) return { kind: 'found', metric };
    if (variants === undefined) {
      const compiled = compileVariants();
      const measured = new Map(compiled.flatMap(({ metrics }) => [...metrics]));
      for (const [name, unit] of measured) units.set(name, unit);
      variants = { names: [...measured.keys()], scenarios: compiled.flatMap(({ scenario }) => scenario ?? []) };
    }
    return resolveMetric(written, variants.names, variants.scenarios);
  };
  const read: ComparedMetrics['read'] = (written, at) => {
    const resolved = resolve(written);
    if (resolved.kind === 'found') {
      const unit = unitOfMetric(resolved.metric, units)!;
      units.set(resolved.metric, unit);
      return { name: resolved.metric, unit };
    }
    const choices = resolved.kind === 'ambiguous' ? resolved.choices : resolved.near;
    if (choices.length === 0) return void reportUnknownMetric(written, at, known, reporter);
    // What a short name means depends on the clients, so it cannot be judged until the rest of the file is right.
    if (variants?.scenarios.length === 0) return undefined;
    if (resolved.kind === 'ambiguous') return reporter.report(at, messages.ambiguousMetric(written, choices));
    return reporter.report(at, messages.unknownMetric(written, choices.length === 1 ? choices[0] : undefined, choices));
  };
  return { units, resolve, read };
}
