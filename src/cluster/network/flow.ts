/**
 * The messages from one process to another: their endpoints and their link. It is read only when something happens to a
 * message.
 */
import type { Endpoint } from './endpoint.ts';
import type { Link } from './link.ts';

export interface Flow {
  readonly from: Endpoint;
  readonly to: Endpoint;
  readonly link: Link;
}
