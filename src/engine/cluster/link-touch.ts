/** The network notes here whether a fault has met any traffic. That never changes a run. */

export interface LinkTouch {
  isTouched: boolean;
  /** Until then: the kinds of the messages that a fault for one kind has let pass. */
  readonly otherKinds: Set<string>;
  /** The messages that an attack has let pass because it had reached its `count`. */
  spared: number;
}

/** Whether a fault for messages of the kind `wanted`, or for all, applies to one of the kind `met`. */
export function isWantedKind(wanted: string | undefined, met: string, touch: LinkTouch | undefined): boolean {
  if (wanted === undefined || wanted === met) return true;
  if (touch?.isTouched === false) touch.otherKinds.add(met);
  return false;
}

export function noteTouch(touch: LinkTouch | undefined): void {
  if (touch !== undefined) touch.isTouched = true;
}
