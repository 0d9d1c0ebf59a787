/** The worker thread of a hunt, with the example protocols. It takes the place of the usual one in a mutant's bundle. */
import './register-examples.ts';
import '../../src/host/campaigns/hunt/hunt-worker.ts';
