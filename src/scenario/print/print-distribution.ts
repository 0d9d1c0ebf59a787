/** A random duration or size as a file has it. */
import type { DistributionSpec } from '../../core/distributions/distribution.ts';
import type { FileQuantityKind } from '../decode/quantity.ts';
import { printQuantity } from './print-quantity.ts';
import { type Mapping, mapping, type Written } from './yaml-layout.ts';

const number = (value: number): string => printQuantity('number', value);

/** `p50`, `p99.9`: per cent without an exponent, the point moved in the text since 100 · p could round. */
const quantileKey = (p: number): string => {
  const [digits, exponent = '0'] = String(p).split('e');
  const [whole, fraction = ''] = digits.split('.');
  const point = whole.length + Number(exponent) + 2;
  const all = `${'0'.repeat(Math.max(0, 1 - point))}${whole}${fraction}`.padEnd(Math.max(point, 1), '0');
  const at = Math.max(point, 1);
  const rest = all.slice(at).replace(/0+$/, '');
  const integer = all.slice(0, at).replace(/^0+(?=\d)/, '');
  return `p${integer}${rest === '' ? '' : `.${rest}`}`;
};

const empirical = (
  { quantiles }: Extract<DistributionSpec, { kind: 'empirical' }>,
  print: (value: number) => string,
): Mapping => mapping(...quantiles.map(({ p, value }): [string, string] => [quantileKey(p), print(value)]));

export const printDistribution = (spec: DistributionSpec): Written => printRandom('duration', spec);

export const printRandom = (kind: FileQuantityKind, spec: DistributionSpec): Written => {
  const print = (value: number): string => printQuantity(kind, value);
  switch (spec.kind) {
    case 'constant':
      return print(spec.value);
    case 'uniform':
      return mapping(['uniform', `${print(spec.min)}..${print(spec.max)}`]);
    case 'exponential':
      return mapping(['exponential', print(spec.mean)]);
    case 'normal':
      return mapping(['normal', mapping(['mean', print(spec.mean)], ['sd', print(spec.standardDeviation)])]);
    case 'lognormal':
      return mapping(['lognormal', mapping(['median', print(spec.median)], ['p99', print(spec.p99)])]);
    case 'pareto':
      return mapping(['pareto', mapping(['min', print(spec.scale)], ['shape', number(spec.shape)])]);
    case 'weibull':
      return mapping(['weibull', mapping(['scale', print(spec.scale)], ['shape', number(spec.shape)])]);
    case 'gamma':
      return mapping(['gamma', mapping(['shape', number(spec.shape)], ['scale', print(spec.scale)])]);
    case 'empirical':
      return mapping(['empirical', empirical(spec, print)]);
    case 'mixture':
      return mapping([
        'mixture',
        spec.parts.map(({ weight, of }) =>
          mapping(['weight', printQuantity('share', weight)], ['of', printRandom(kind, of)]),
        ),
      ]);
  }
};
