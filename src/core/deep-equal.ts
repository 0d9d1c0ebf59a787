/** Whether two pieces of plain data are the same, fields in the same order. */
export const deepEqual = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);
