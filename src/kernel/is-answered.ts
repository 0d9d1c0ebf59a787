/** Whether the service did its work: a compare-and-set that found another value was answered, though it had no effect. */
import type { OperationObservation } from './observation.ts';

export const isAnsweredOutcome = ({ type, reason }: OperationObservation): boolean =>
  type === 'ok' || reason === 'cas-mismatch';
