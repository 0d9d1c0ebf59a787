/** What services of several kinds have in common. */

import { serviceKinds } from '../../engine/service-runtime/registry.ts';
import { kindField } from '../decode/alternatives.ts';
import type { Field } from '../decode/record.ts';
import { withDefault } from '../decode/record.ts';
import { choice, references } from '../decode/scalars.ts';
import { DEFAULTS } from '../defaults.ts';

/** Nodes, as services name them. */
export const nodesShape = references('a node or a list of nodes: n1, n1..n5, zone a, nodes of web, all nodes');

/** The key `kind` of a service. */
export const serviceKindField = <const K extends string>(kind: K, doc: string): Field<K> =>
  kindField(kind, [...serviceKinds.keys()], doc);

export const transportField = withDefault(
  choice('transport', ['stream', 'datagram'], { stream: 'tcp http grpc', datagram: 'udp' }),
  DEFAULTS.transport,
  'how messages travel. stream: in order, like TCP. datagram: they may be lost, duplicated or reordered',
);
