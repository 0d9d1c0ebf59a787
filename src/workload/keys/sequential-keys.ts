/** Ascending keys, as timestamps and auto-increment ids are. They start again at 0 after `count`. No draw. */
import type { ClientLoadShare } from '../client-load-share.ts';
import type { KeyChooser } from './key-chooser.ts';

/** The machines of a client take the numbers in turn. */
export function sequentialKeys(
  count: number,
  { index, count: machines }: Pick<ClientLoadShare, 'index' | 'count'>,
): KeyChooser {
  let drawn = 0;
  return () => (index + machines * drawn++) % count;
}
