/**
 * The regularized incomplete gamma functions P(a, x) = γ(a, x)/Γ(a) and Q = 1 − P: distribution function and survival
 * of the gamma distribution of shape a and scale 1. Relative error below 10⁻¹³ for a up to 100, growing with a (10⁻¹¹
 * at 10⁴); work grows with √a.
 * Source: the power series for x < a + 1 (DLMF 8.7.1) and the continued fraction beyond (DLMF 8.9.2, even part,
 * evaluated by the method of Lentz, Applied Optics 15 (1976)).
 */
import { exp } from './exp.ts';
import { ln } from './ln.ts';
import { lnGamma } from './ln-gamma.ts';

const EPSILON = 1.1102230246251565e-16;
/** Enough for a ≤ 10⁸: the series converges before it reaches this bound. */
const MAX_TERMS = 200_000;

export interface RegularizedGamma {
  /** P(a, x), relatively accurate when small. */
  readonly lower: number;
  /** Q(a, x), relatively accurate when small. */
  readonly upper: number;
}

/** Both functions at once, for a > 0 and x ≥ 0; NaN otherwise. */
export function regularizedGamma(a: number, x: number): RegularizedGamma {
  if (!(a > 0) || !(x >= 0)) return { lower: Number.NaN, upper: Number.NaN };
  if (x === 0) return { lower: 0, upper: 1 };
  if (x === Infinity) return { lower: 1, upper: 0 };
  const factor = exp(a * ln(x) - x - lnGamma(a));
  if (x < a + 1) {
    const lower = factor * series(a, x);
    return { lower, upper: 1 - lower };
  }
  const upper = factor * continuedFraction(a, x);
  return { lower: 1 - upper, upper };
}

/** Σ xⁿ / (a (a+1) … (a+n)). */
function series(a: number, x: number): number {
  let term = 1 / a;
  let sum = term;
  for (let n = 1; n < MAX_TERMS && term > sum * EPSILON; n++) {
    term *= x / (a + n);
    sum += term;
  }
  return sum;
}

/** 1 / (x + 1 − a − 1(1−a) / (x + 3 − a − 2(2−a) / (x + 5 − a − …))). */
function continuedFraction(a: number, x: number): number {
  let b = x + 1 - a;
  let c = Infinity;
  let d = 1 / b;
  let value = d;
  for (let n = 1; n < MAX_TERMS; n++) {
    const numerator = -n * (n - a);
    b += 2;
    d = 1 / (numerator * d + b);
    c = b + numerator / c;
    const step = c * d;
    value *= step;
    if (Math.abs(step - 1) < 2 * EPSILON) break;
  }
  return value;
}
