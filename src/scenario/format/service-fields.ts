/** What services of several kinds have in common. */

import { serviceKinds } from '../../services/registry.ts';
import { kindField } from '../decode/alternatives.ts';
import type { Field } from '../decode/record.ts';
import { references } from '../decode/scalars.ts';

/** Nodes, as services name them. */
export const nodesShape = references('a node or a list of nodes: n1, n1..n5, zone a, nodes of web, all nodes');

/** The key `kind` of a service. */
export const serviceKindField = <const K extends string>(kind: K, doc: string): Field<K> =>
  kindField(kind, [...serviceKinds.keys()], doc);
