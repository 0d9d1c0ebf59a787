/** A labelled row of a summary. The page sets the label above the value. */
export interface KeyNumber {
  /** A noun. */
  readonly label: string;
  readonly value: string;
  /** It qualifies the value. */
  readonly note?: string;
  /** It is a harm. */
  readonly isBad?: boolean;
}

export const valueWithNote = ({ value, note }: KeyNumber): string => (note ? `${value} (${note})` : value);
