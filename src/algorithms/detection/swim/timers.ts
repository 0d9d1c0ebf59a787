/**
 * The timer ids of a member. Two for each peer follow: the end of its suspicion, and the end of a probe on its behalf.
 */
export const PERIOD = 0;
export const UNANSWERED = 1;
export const PERIOD_OVER = 2;
export const GOSSIP = 3;
export const EXCHANGE = 4;
export const RECONNECT = 5;
export const FIRST_PEER = 6;
export const suspicionTimer = (peer: number): number => FIRST_PEER + 2 * peer;
export const helpTimer = (peer: number): number => FIRST_PEER + 2 * peer + 1;
