/** Keeps vitest from using the configuration of the enclosing project. */
export default {};
