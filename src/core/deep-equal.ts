/** Whether two JSON-serializable values are equal. The order of fields matters. */
export const deepEqual = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);
