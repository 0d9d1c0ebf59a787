/**
 * Cases of Kubernetes' own tests of its deployment controller, as figures.
 *
 * Source: kubernetes/kubernetes, pkg/controller/deployment: rolling_test.go at 00bdb3f, sync_test.go at 0133620 (Apache-2.0).
 */

/** `TestDeploymentController_reconcileNewReplicaSet`: how many new pods there are to be, of 10. Undefined: nothing is scaled. */
export const newPodCases: readonly {
  readonly surge: number;
  readonly old: number;
  readonly current: number;
  readonly expected: number | undefined;
}[] = [
  { surge: 0, old: 10, current: 0, expected: undefined },
  { surge: 2, old: 10, current: 0, expected: 2 },
  { surge: 2, old: 5, current: 0, expected: 7 },
  { surge: 2, old: 10, current: 2, expected: undefined },
  { surge: 2, old: 2, current: 11, expected: 10 },
];

/** `TestScale`: pods of each version, newest first, after a deployment was scaled. `from` and `to` count the surge. */
export const scalingCases: readonly {
  readonly name: string;
  readonly from: number;
  readonly to: number;
  readonly sizes: readonly number[];
  readonly expected: readonly number[];
}[] = [
  { name: 'normal scaling event: 10 -> 12', from: 10, to: 12, sizes: [10], expected: [12] },
  { name: 'normal scaling event: 10 -> 5', from: 10, to: 5, sizes: [10], expected: [5] },
  { name: 'proportional scaling: 5 -> 10', from: 5, to: 10, sizes: [2, 3], expected: [4, 6] },
  { name: 'proportional scaling: 5 -> 3', from: 5, to: 3, sizes: [2, 3], expected: [1, 2] },
  { name: 'proportional scaling: 9 -> 4', from: 9, to: 4, sizes: [8, 1], expected: [4, 0] },
  { name: 'proportional scaling: 7 -> 10', from: 7, to: 10, sizes: [2, 3, 2], expected: [3, 4, 3] },
  { name: 'proportional scaling: 13 -> 8', from: 13, to: 8, sizes: [2, 8, 3], expected: [1, 5, 2] },
  { name: 'leftover distribution: 3 -> 4', from: 3, to: 4, sizes: [1, 1, 1], expected: [2, 1, 1] },
  { name: 'leftover distribution: 3 -> 2', from: 3, to: 2, sizes: [1, 1, 1], expected: [1, 1, 0] },
  { name: 'proportional scaling (no new rs): 4 -> 5', from: 4, to: 5, sizes: [2, 2], expected: [3, 2] },
  { name: 'proportional scaling: 6 -> 0', from: 6, to: 0, sizes: [3, 2, 1], expected: [0, 0, 0] },
  { name: 'proportional scaling: 0 -> 6', from: 6, to: 6, sizes: [0, 0, 0], expected: [6, 0, 0] },
  { name: 'deployment with surge pods', from: 12, to: 22, sizes: [6, 6], expected: [11, 11] },
  { name: 'change both surge and size', from: 13, to: 56, sizes: [5, 8], expected: [22, 34] },
  { name: 'change both size and template', from: 10, to: 14, sizes: [7, 3], expected: [10, 4] },
];
