/** The switch between the samples that CI runs and `npm run test:full`. */

export const IS_FULL: boolean = process.env.FULL_TESTS === '1';

/** The breadth of a sweep: a number of seeds or a list of cases. Bounds and assertions must be the same for both. */
export const breadth = <T>({ ci, full }: { readonly ci: T; readonly full: T }): T => (IS_FULL ? full : ci);

/** The cases of a sweep, of which CI takes the first and then every `step`th. */
export const sampled = <T>(cases: readonly T[], step: number): T[] => cases.filter((_, i) => IS_FULL || i % step === 0);

/** The cases of a sweep, of which CI leaves out those whose title, the first cell, matches. */
export function withoutSlow<const T extends readonly unknown[]>(cases: readonly T[], slow: RegExp): T[] {
  return cases.filter(([title]) => IS_FULL || !slow.test(String(title)));
}
