/** The files that a command with a journal may write, so that it can refuse a folder before it simulates. */
import { TABLE_NAMES } from '../../../simulation/records/tables.ts';
import { CAMPAIGN_FILES } from '../../campaigns/queue/campaign-page.ts';
import { RECORDS_INDEX, RUN_FILE } from '../../campaigns/records/record-folder.ts';
import { SHARD_FILE } from '../../campaigns/shards/shard-manifest.ts';
import type { PlannedName } from '../../files/output/output-folder.ts';

/** Each is undefined unless the command has that option. */
interface CampaignOptions {
  readonly shard: unknown;
  readonly queue?: unknown;
  readonly records?: unknown;
}

/** `journal`: the name of the command's journal. `report`: what it writes at its end, which a shard does not. */
export function campaignNames(
  { shard, queue, records }: CampaignOptions,
  journal: string,
  report: readonly PlannedName[],
): PlannedName[] {
  const tables = TABLE_NAMES.map((table) => ({ subfolder: `records/${table}`, files: RUN_FILE }));
  return [
    journal,
    ...(shard === undefined ? report : [SHARD_FILE]),
    ...(queue === undefined ? [] : CAMPAIGN_FILES),
    ...(records === undefined ? [] : [RECORDS_INDEX, ...tables]),
  ];
}
