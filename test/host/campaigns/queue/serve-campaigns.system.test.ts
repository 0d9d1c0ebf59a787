import { describe, expect, it, onTestFinished } from 'vitest';
import { openCampaignStore } from '../../../../src/host/campaigns/queue/campaign-store.ts';
import { connectToQueue } from '../../../../src/host/campaigns/queue/connection.ts';
import { parseAddress } from '../../../../src/host/campaigns/queue/redis-address.ts';
import { serveCampaigns } from '../../../../src/host/campaigns/queue/serve-campaigns.ts';
import { until } from '../../../cli/background.ts';
import { HOST, redisInstalled, startRedis } from './redis-server.ts';

describe.skipIf(!redisInstalled)('a worker (redis-server, if it is on the PATH)', () => {
  it('repeats a refusal that the starting coordinator has cleared, and prints it once', async () => {
    const server = await startRedis('secret');
    onTestFinished(server.kill);
    const parsed = parseAddress(`redis://:secret@${HOST}:${server.port}`);
    if (!parsed.ok) throw new Error('the address of the test is invalid');
    const connection = await connectToQueue(parsed.address, () => {});
    onTestFinished(connection.close);
    const store = openCampaignStore(connection.redis, 'id');
    await store.announce(
      { schema: 2, version: '1.0.0', engine: 'theirs', of: 'run', label: 'mine', plugins: [] },
      { of: 'run', scenarios: [], skip: true },
    );
    const build = { version: '1.0.0', engine: 'ours' };
    const events: string[] = [];
    const stop = new AbortController();
    const serving = serveCampaigns({
      connection,
      build,
      installedBuild: () => build,
      plugins: [],
      threads: 1,
      signal: stop.signal,
      onEvent: ({ type }) => events.push(type),
    });
    const reasons = async () => Object.values((await store.crowd()).refusals);

    await until(async () => (await reasons()).length > 0);
    await store.clear();
    await until(async () => (await reasons()).length > 0);
    stop.abort();
    await serving;

    expect(await reasons()).toEqual([
      'it needs fivenines 1.0.0 (engine theirs), and this is fivenines 1.0.0 (engine ours)',
    ]);
    expect(events).toEqual(['refused']);
  });
});
