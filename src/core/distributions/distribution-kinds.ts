/**
 * Every distribution by name, described once: for `fivenines list distributions`, the JSON Schema and the docs. Names
 * and parameters are those of scenario files (`{pareto: {min: 1ms, shape: 2}}`), not those of `DistributionSpec`.
 */
import type { Parameters } from '../parameters.ts';
import type { DistributionSpec } from './distribution.ts';

export interface DistributionKind {
  readonly name: DistributionSpec['kind'];
  /** One line that says what the distribution is used for. */
  readonly summary: string;
  /**
   * How a scenario file writes the parameters:
   * - `bare`: a single value without the distribution's name
   * - `value`: a single value after the name
   * - `mapping`: a mapping of named parameters
   * - `points`: a mapping from percentiles (`p0`, `p99.9`, …) to values
   * - `parts`: a list of mappings
   */
  readonly syntax: 'bare' | 'value' | 'mapping' | 'points' | 'parts';
  readonly parameters: Parameters;
  /** An example in the syntax of scenario files. */
  readonly example: string;
}

const kinds: Readonly<Record<DistributionSpec['kind'], Omit<DistributionKind, 'name'>>> = {
  constant: {
    summary: 'always the same value; 150ms is short for {constant: 150ms}',
    syntax: 'bare',
    parameters: { value: { type: 'duration', doc: 'the value' } },
    example: '150ms',
  },
  uniform: {
    summary: 'all values between two bounds are equally likely',
    syntax: 'value',
    parameters: { range: { type: 'duration-range', doc: 'smallest and largest value' } },
    example: '{uniform: 1ms..2ms}',
  },
  exponential: {
    summary: 'times between independent, rare events: failures, arrivals',
    syntax: 'value',
    parameters: { mean: { type: 'duration', doc: 'mean', min: 1 } },
    example: '{exponential: 30d}',
  },
  normal: {
    summary: 'the normal distribution, truncated at zero: negative samples are drawn again',
    syntax: 'mapping',
    parameters: {
      mean: { type: 'duration', doc: 'mean before truncation' },
      sd: { type: 'duration', doc: 'standard deviation before truncation' },
    },
    example: '{normal: {mean: 10ms, sd: 2ms}}',
  },
  lognormal: {
    summary: 'right-skewed, as latencies and repair times are; given by its median and p99',
    syntax: 'mapping',
    parameters: {
      median: { type: 'duration', doc: 'the median: half of all values are below it', min: 1 },
      p99: { type: 'duration', doc: 'the 99th percentile, which must not be below the median', min: 1 },
    },
    example: '{lognormal: {median: 1ms, p99: 8ms}}',
  },
  pareto: {
    summary: 'heavy tail: P(X > x) = (min/x)^shape',
    syntax: 'mapping',
    parameters: {
      min: { type: 'duration', doc: 'smallest value', min: 1 },
      shape: {
        type: 'number',
        doc: 'the exponent of the tail; smaller is heavier. The mean is infinite if it is at most 1, and the variance if it is at most 2',
      },
    },
    example: '{pareto: {min: 1ms, shape: 2.5}}',
  },
  weibull: {
    summary: 'for lifetimes: a shape below 1 gives early failures, 1 is exponential, and above 1 gives wear-out',
    syntax: 'mapping',
    parameters: {
      scale: { type: 'duration', doc: 'the scale: 63.2 % of all values are below it', min: 1 },
      shape: { type: 'number', doc: 'the shape parameter, at least 0.01', min: 0.01 },
    },
    example: '{weibull: {scale: 30d, shape: 0.7}}',
  },
  gamma: {
    summary: 'a sum of exponential stages: mean = shape · scale',
    syntax: 'mapping',
    parameters: {
      shape: { type: 'number', doc: 'number of stages, not necessarily whole', min: 0.01, max: 1e6 },
      scale: { type: 'duration', doc: 'mean of one stage', min: 1 },
    },
    example: '{gamma: {shape: 3, scale: 5ms}}',
  },
  empirical: {
    summary: 'measured percentiles, interpolated linearly',
    syntax: 'points',
    parameters: {
      p0: { type: 'duration', doc: 'smallest value' },
      p100: {
        type: 'duration',
        doc: 'the largest value. Add any percentiles between p0 and p100, such as p50 and p99.9; their values must not decrease',
      },
    },
    example: '{empirical: {p0: 0.2ms, p50: 1ms, p99: 8ms, p100: 50ms}}',
  },
  mixture: {
    summary: 'one of several distributions, each with its probability',
    syntax: 'parts',
    parameters: {
      weight: { type: 'share', doc: 'the probability of this part; the weights of all parts add up to 100%' },
      of: { type: 'random-duration', doc: 'the distribution of this part of the mixture' },
    },
    example: '{mixture: [{weight: 90%, of: 1ms}, {weight: 10%, of: {exponential: 20ms}}]}',
  },
};

export const DISTRIBUTION_KINDS: readonly DistributionKind[] = (Object.keys(kinds) as DistributionSpec['kind'][]).map(
  (name) => ({ name, ...kinds[name] }),
);
