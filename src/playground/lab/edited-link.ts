/**
 * The end of a lab's address while its scenario is edited: `&edit=1x9k3f&edit-set=2_0&edit-off=0.1`. The indices before it refer to the
 * page's own lab, which every reader has. These refer to the edited text, so only a browser that has that text uses them.
 */
import { hashOf } from '../text-hash.ts';
import type { LabSpec } from './lab-spec.ts';
import { type LabState, readLabState } from './lab-state.ts';

export const writeEditedState = (text: string, { set, off }: LabState): string =>
  `&edit=${hashOf(text)}&edit-set=${set.join('_')}&edit-off=${off.join('_')}`;

export function readEditedState(
  parts: URLSearchParams,
  text: string,
  spec: LabSpec,
): Pick<LabState, 'set' | 'off'> | undefined {
  if (parts.get('edit') !== hashOf(text)) return undefined;
  const own = ['set', 'off'].map((name) => [name, parts.get(`edit-${name}`) ?? '']).filter(([, value]) => value !== '');
  const state = readLabState(new URLSearchParams(own), spec);
  return state && { set: state.set, off: state.off };
}
