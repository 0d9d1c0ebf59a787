/**
 * Weights as balancers get them: between 1 and 2 on average, since some of them give out points for each unit of weight. They
 * are divided by a power of two, which changes nothing about how they compare.
 */
export function relativeWeights(weights: readonly number[]): readonly number[] {
  const mean = weights.reduce((sum, weight) => sum + weight, 0) / weights.length;
  let unit = 1;
  while (mean >= 2 * unit) unit *= 2;
  while (mean < unit) unit /= 2;
  return weights.map((weight) => weight / unit);
}
