/**
 * The contents of a scenario file as an object. The package declares every key: `scripts/scenario-types.mjs` replaces the built
 * declaration of this module with one that it derives from the format's shapes.
 */
export type ScenarioInput = Record<string, unknown>;
