/** What `hunt.system.test.ts` bundles, with a bug in it, into plug-ins. */
import { raft } from '../../src/algorithms/consensus/raft/raft.ts';
import type { PluginRegistries } from '../../src/host/plugins/plugin.ts';

export default ({ registerConsensus }: PluginRegistries): void => registerConsensus({ ...raft, name: 'my-raft' });
