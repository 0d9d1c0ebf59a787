/** What a probe of a service with downstream calls measures, as results store it. */
export interface ProbeCoverage {
  readonly client: string;
  readonly target: string;
  readonly hasPath: boolean;
  /** `call`: `cache`, `write to db`. `share`: of the probes that depend on it; 0 for an optional call, or one off the path. */
  readonly calls: readonly { readonly call: string; readonly share: number }[];
}
