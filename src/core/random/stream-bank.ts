/**
 * Holds many named streams, which are used one at a time. Each is an index and a quarter of a cache line. As closures,
 * they would need two more objects from memory at every draw.
 */

import { grown } from '../grown.ts';
import { ALEA_STATE, drawAlea } from './alea.ts';
import { type RandomStream, startStream } from './random-stream.ts';
import { trackForReseed } from './reseed.ts';

export class StreamBank {
  private readonly seed: number;
  private states = new Uint32Array(16 * ALEA_STATE);
  private streams = 0;
  private at = 0;
  private readonly draw: RandomStream = () => drawAlea(this.states, this.at);

  constructor(seed: number) {
    this.seed = seed;
    trackForReseed(() => [this.states, 0, this.streams * ALEA_STATE]);
  }

  /** Starts the stream `name`, with the draws of `randomStream(seed, name)`. Returns its number. */
  open(name: string): number {
    const at = this.streams * ALEA_STATE;
    if (at === this.states.length) this.states = grown(this.states, 2 * at);
    startStream(this.states, at, this.seed, name);
    return this.streams++;
  }

  /** One word of the state of a stream. Reading it is not a draw. */
  peek(number: number): number {
    return this.states[number * ALEA_STATE] | 0;
  }

  /** Returns the stream with this number. The result is valid until the next call. */
  stream(number: number): RandomStream {
    this.at = number * ALEA_STATE;
    return this.draw;
  }
}
