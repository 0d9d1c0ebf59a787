/** Fetches the full state of one machine from the engine, once for each event at which playback stands still. */
import type { Branch } from './branch.ts';

export class Inspector {
  /** The state that was fetched last. */
  text = '';
  /** The machine; undefined: none. */
  place: number | undefined;
  private fetched = '';

  /** `number` identifies the branch. Returns whether `text` was fetched anew. */
  async refresh(branch: Branch, number: number, event: number): Promise<boolean> {
    const { place } = this;
    const key = `${number}/${event}/${place}`;
    if (place === undefined || key === this.fetched) return false;
    this.fetched = key;
    const text = await branch.inspect(event, place);
    if (key !== this.fetched) return false;
    this.text = text === '' ? 'No state: the process is not running.' : text;
    return true;
  }
}
