/** The arithmetic of rolling updates against the cases of Kubernetes' own tests. */
import { describe, expect, it } from 'vitest';
import { newPodCases, scalingCases } from '../../../../bench/validation/deployment-cases.ts';
import {
  fencepostsOf,
  newServers,
  scaleInProportion,
} from '../../../../src/service-kinds/pool/releases/rolling-update.ts';

describe('a rolling update', () => {
  it.each([
    [0.39, 10, { surge: 4, unavailable: 3 }],
    [0, 0, { surge: 0, unavailable: 1 }],
    [0.25, 2, { surge: 1, unavailable: 0 }],
    [0.25, 4, { surge: 1, unavailable: 1 }],
    [0.25, 10, { surge: 3, unavailable: 2 }],
    [0.07, 100, { surge: 7, unavailable: 7 }],
  ])('with limits of %d of %d servers', (share, servers, posts) => {
    expect(fencepostsOf({ surge: { share }, unavailable: { share } }, servers)).toEqual(posts);
  });

  it.each(newPodCases)('starts new servers: $old old, $current new, surge $surge', (test) => {
    const { surge, old, current, expected } = test;
    expect(newServers(10, { old, current }, surge)).toBe(expected ?? current);
  });

  it.each(scalingCases)('$name', ({ from, to, sizes, expected }) => {
    expect(scaleInProportion(sizes, from, to)).toEqual(expected);
  });
});
