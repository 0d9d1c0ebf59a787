/** The size of a sweep, which is the only difference between CI and `npm run test:full`. */

const IS_FULL = process.env.FULL_TESTS === '1';

/** The breadth of a sweep: a number of seeds or a list of cases. Bounds and assertions must be the same for both. */
export const breadth = <T>({ ci, full }: { readonly ci: T; readonly full: T }): T => (IS_FULL ? full : ci);

/** The cases of a sweep, of which CI takes the first and then every `step`th. */
export const sampled = <T>(cases: readonly T[], step: number): T[] => cases.filter((_, i) => IS_FULL || i % step === 0);
