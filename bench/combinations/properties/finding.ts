/** A property that does not hold. */
export interface Finding {
  readonly property: string;
  readonly detail: string;
}

/** No finding if `holds`, otherwise one. */
export const unless = (holds: boolean, property: string, detail: () => string): Finding[] =>
  holds ? [] : [{ property, detail: detail() }];

/** The property and the start of the detail, without its numbers. Shrinking keeps the kind of a finding. */
export const kindOf = ({ property, detail }: Finding): string =>
  `${property}: ${detail.replace(/[\d.e+-]*\d/g, '#').slice(0, 50)}`;
