/**
 * x^y with the same bits on every engine, special cases as ECMAScript's `Math.pow`; error below 1 ulp (0.81 measured).
 *
 * Source: fdlibm 5.3, e_pow.c. log2(x) = t1 + t2 in two doubles of together ≈ 75 bits, y · log2(x) as y1·t1 exact plus
 * a small rest, then 2 to that power. The names follow the source where they can.
 *
 * Copyright (C) 1993 by Sun Microsystems, Inc. All rights reserved. Permission to use, copy, modify, and distribute
 * this software is freely granted, provided that this notice is preserved.
 */
import { fromWords, highWord, withHighWord, withoutLowWord } from './float-bits.ts';
import { POWERS_OF_TWO } from './powers-of-two.ts';

const HUGE = 1e300;
const TINY = 1e-300;
const TWO_TO_53 = 9007199254740992;
const TWO_TO_MINUS_1000 = 9.332636185032189e-302;
/** log2(1.5) in two parts. */
const LOG2_THREE_HALVES_HIGH = 0.5849624872207642;
const LOG2_THREE_HALVES_LOW = 1.350039202129749e-8;
/** Polynomial coefficients for (3/2) (ln x − 2s − 2/3 s³). */
const L1 = 0.5999999999999946;
const L2 = 0.4285714285785502;
const L3 = 0.33333332981837743;
const L4 = 0.272728123808534;
const L5 = 0.23066074577556175;
const L6 = 0.20697501780033842;
/** Polynomial coefficients for e^z, as in exp.ts. */
const P1 = 0.16666666666666602;
const P2 = -0.0027777777777015593;
const P3 = 6.613756321437934e-5;
const P4 = -1.6533902205465252e-6;
const P5 = 4.1381367970572385e-8;
const LN2_HIGH = 0.6931471824645996;
const LN2_LOW = -1.904654299957768e-9;
/** −(1024 − log2(largest double + ½ ulp)). */
const OVERFLOW_TAIL = 8.008566259537294e-17;
/** 2 / (3 ln 2), whole and in two parts. */
const CP = 0.9617966939259756;
const CP_HIGH = 0.9617967009544373;
const CP_LOW = -7.028461650952758e-9;
const INVERSE_LN2_HIGH = 1.4426950216293335;
const INVERSE_LN2_LOW = 1.9259629911266175e-8;

/** x^y. NaN for a negative x and a fractional y; NaN for (±1)^±Infinity, as ECMAScript has it. */
export function pow(x: number, y: number): number {
  if (y === 0) return 1;
  if (Number.isNaN(x) || Number.isNaN(y)) return Number.NaN;
  const size = Math.abs(x);
  if (y === Infinity || y === -Infinity) {
    if (size === 1) return Number.NaN;
    return size > 1 === y > 0 ? Infinity : 0;
  }
  const yIsInteger = Math.floor(y) === y;
  const yIsOdd = yIsInteger && Math.abs(y) < TWO_TO_53 && Math.abs(y % 2) === 1;
  const negativeX = highWord(x) < 0;
  if (size === 0 || size === Infinity || size === 1) {
    if (size === 1 && negativeX && !yIsInteger) return Number.NaN;
    const magnitude = size === 1 ? 1 : size > 1 === y > 0 ? Infinity : 0;
    return negativeX && yIsOdd ? -magnitude : magnitude;
  }
  if (negativeX && !yIsInteger) return Number.NaN;
  if (y === 1) return x;
  if (y === 2) return x * x;
  if (y === -1) return 1 / x;
  if (y === 0.5) return Math.sqrt(x);
  return negativeX && yIsOdd ? -powerOfPositive(size, y) : powerOfPositive(size, y);
}

/** x^y for finite x > 0, x ≠ 1, and finite y ≠ 0. */
function powerOfPositive(x: number, y: number): number {
  const ySize = highWord(y) & 0x7fffffff;
  let xHigh = highWord(x);

  let t1: number;
  let t2: number;
  if (ySize > 0x41e00000) {
    // |y| > 2^31: only x within 2^-20 of one neither overflows nor underflows.
    if (ySize > 0x43f00000 || xHigh < 0x3fefffff || xHigh > 0x3ff00000) {
      if (xHigh <= 0x3fefffff) return y < 0 ? HUGE * HUGE : TINY * TINY;
      return y > 0 ? HUGE * HUGE : TINY * TINY;
    }
    const t = x - 1;
    const w = t * t * (0.5 - t * (0.3333333333333333 - t * 0.25));
    const u = INVERSE_LN2_HIGH * t;
    const v = t * INVERSE_LN2_LOW - w * Math.LOG2E;
    t1 = withoutLowWord(u + v);
    t2 = v - (t1 - u);
  } else {
    let n = 0;
    if (xHigh < 0x00100000) {
      x *= TWO_TO_53;
      n = -53;
      xHigh = highWord(x);
    }
    n += (xHigh >> 20) - 0x3ff;
    const mantissa = xHigh & 0x000fffff;
    xHigh = mantissa | 0x3ff00000;
    let nearThreeHalves = false;
    if (mantissa > 0x3988e) {
      if (mantissa < 0xbb67a) nearThreeHalves = true;
      else {
        n += 1;
        xHigh -= 0x00100000;
      }
    }
    x = withHighWord(x, xHigh);

    // s = (x − b) / (x + b) in two parts, b = 1 or 1.5.
    const b = nearThreeHalves ? 1.5 : 1;
    const u = x - b;
    const v = 1 / (x + b);
    const s = u * v;
    const sHigh = withoutLowWord(s);
    let tHigh = fromWords(((xHigh >> 1) | 0x20000000) + 0x00080000 + (nearThreeHalves ? 0x00040000 : 0), 0);
    let tLow = x - (tHigh - b);
    const sLow = v * (u - sHigh * tHigh - sHigh * tLow);
    // ln x from s.
    const square = s * s;
    let r = square * square * (L1 + square * (L2 + square * (L3 + square * (L4 + square * (L5 + square * L6)))));
    r += sLow * (sHigh + s);
    const sHighSquare = sHigh * sHigh;
    tHigh = withoutLowWord(3 + sHighSquare + r);
    tLow = r - (tHigh - 3 - sHighSquare);
    const product = sHigh * tHigh;
    const rest = sLow * tHigh + tLow * s;
    const pHigh = withoutLowWord(product + rest);
    const pLow = rest - (pHigh - product);
    const zHigh = CP_HIGH * pHigh;
    const zLow = CP_LOW * pHigh + pLow * CP + (nearThreeHalves ? LOG2_THREE_HALVES_LOW : 0);
    const shift = nearThreeHalves ? LOG2_THREE_HALVES_HIGH : 0;
    t1 = withoutLowWord(zHigh + zLow + shift + n);
    t2 = zLow - (t1 - n - shift - zHigh);
  }

  // y · (t1 + t2), with y split so that the leading product is exact.
  const y1 = withoutLowWord(y);
  const pLow = (y - y1) * t1 + y * t2;
  const pHigh = y1 * t1;
  return twoToThe(pHigh, pLow);
}

/** 2^(high + low). */
function twoToThe(high: number, low: number): number {
  const z = low + high;
  if (z >= 1024 && (z > 1024 || low + OVERFLOW_TAIL > z - high)) return HUGE * HUGE;
  if (z <= -1075 && (z < -1075 || low <= z - high)) return TINY * TINY;

  // z = n + fraction with |fraction| ≤ ½, n taken off the exact part.
  const n = Math.abs(z) > 0.5 ? (z + (z < 0 ? -0.5 : 0.5)) | 0 : 0;
  const exact = high - n;
  const t = withoutLowWord(low + exact);
  const u = t * LN2_HIGH;
  const v = (low - (t - exact)) * Math.LN2 + t * LN2_LOW;
  const e = u + v;
  const w = v - (e - u);
  const square = e * e;
  const c = e - square * (P1 + square * (P2 + square * (P3 + square * (P4 + square * P5))));
  const r = (e * c) / (c - 2) - (w + e * w);
  const y = 1 - (r - e);
  if (n === 1024) return y * 2 * POWERS_OF_TWO[2097];
  if (n >= -1021) return y * POWERS_OF_TWO[1074 + n];
  return y * POWERS_OF_TWO[2074 + n] * TWO_TO_MINUS_1000;
}
