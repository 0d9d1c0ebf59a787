/** The JSON that is embedded in a playground page: the engine's code and the scenarios to open. */

import type { Micros } from '../core/time.ts';
import type { PlayedScenario } from './engine/worker.ts';
import type { LabSpec } from './lab/lab-spec.ts';
import type { PlannedStep } from './lesson/planned-step.ts';
import type { CarriedLab } from './rule-lab/carried-lab.ts';

/** The id of its element. */
export const EMBEDDED_DATA_ID = 'carried';

export interface Scene extends PlayedScenario {
  readonly title: string;
  readonly description: string;
  /** An SVG: the run at a glance, for menus. */
  readonly preview?: string;
  /** Its comparison, which the page runs as a lab. */
  readonly lab?: LabSpec;
  /** Its guided lesson, which is planned for this seed. */
  readonly lesson?: { readonly seed: number; readonly steps: readonly PlannedStep[] };
}

export interface MenuCard {
  /** Its anchor in the menu. */
  readonly id?: string;
  readonly title: string;
  readonly line: string;
  /** Absent if its page could not be built. */
  readonly href?: string;
  /** An SVG that the program drew. The page inserts it as markup. */
  readonly picture?: string;
  /** Why a comparison failed, or which invariants it violates. */
  readonly problem?: string;
}

export interface EmbeddedData {
  readonly version: string;
  /** The code of the worker, a classic script, gzipped and then encoded in base64. Absent without scenes. */
  readonly engine?: string;
  /** The protocol labs, and the code of their worker, packed in the same way. */
  readonly ruleLabs?: { readonly engine: string; readonly labs: readonly CarriedLab[] };
  /** The code of the labs' editor, packed in the same way. The playgrounds of reports have none. */
  readonly editor?: string;
  /** With more than one scene or protocol lab, a menu comes first. */
  readonly scenes: readonly Scene[];
  /** In the gallery: the finished comparisons, whose pages lie beside this one. */
  readonly comparisons?: readonly MenuCard[];
  /** The address of the site that the page belongs to. The menu links to it. */
  readonly home?: string;
  /** For a frame in another page: a lab shows only its animation, which repeats, its settings and its answer. */
  readonly isExcerpt?: boolean;
  /** The start position, if there is only one scene. */
  readonly start: { readonly seed?: number; readonly time?: Micros };
}

/** A file that only lists changes describes a system, so its run comes first, with a link to the lab. */
export const opensAsLab = ({ lab, lesson }: Scene): boolean =>
  lab !== undefined &&
  lesson === undefined &&
  (lab.changes === undefined || (lab.controls ?? lab.prediction) !== undefined);

/** The address of a scene in a page with several. */
export const sceneLink = (scene: Scene, index: number): string => `#${opensAsLab(scene) ? 'lab' : 'scene'}=${index}`;
