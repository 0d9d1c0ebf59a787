/** A protocol lab as a page carries it: its texts as data, and its protocol as a script that only the lab's worker runs. */
import type { ProtocolLab } from '../../search/protocols/lab/protocol-lab.ts';

export interface CarriedLab extends Omit<ProtocolLab, 'system' | 'solution' | 'sources' | 'properties' | 'runs'> {
  /** That of its file, without the extension. Links and stored work use it. */
  readonly name: string;
  /** What `fivenines grade` takes for it. */
  readonly argument: string;
  readonly runs: number;
  /** What each property requires, by its name. */
  readonly properties: Readonly<Record<string, string>>;
  /** The nodes and the faults of the search, in words. */
  readonly conditions: string;
  readonly sources: readonly { readonly name: string; readonly text: string }[];
  /** It follows the script of `worker.ts`, and passes the lab to `LabHost.serve`. */
  readonly script: string;
}

/** The global variable of the worker that holds its `LabHost`. */
export const LAB_HOST = 'fiveninesLabHost';

/** What a lab's file can import from `fivenines` in a page. */
export const LAB_IMPORTS = ['defineLab', 'defineSystem'] as const;

export type LabHost = Readonly<Record<(typeof LAB_IMPORTS)[number], unknown>> & { serve(lab: ProtocolLab): void };

export const ruleLabLink = ({ name }: Pick<CarriedLab, 'name'>): string => `#rule=${encodeURIComponent(name)}`;
