/** How a campaign goes, in the folder of what it makes: campaign.json, and campaign.html for people, rewritten while it lasts. */
import { readFileSync } from 'node:fs';
import type { CampaignFinding, CampaignMoment, CampaignStatus } from '../../../report/campaign/campaign-status.ts';
import type { OutputFolder } from '../../files/output/output-folder.ts';

export interface CampaignPage {
  update(known: Partial<Omit<CampaignStatus, 'findings' | 'course'>>): void;
  /** A run broke something: the first of each property is shown, and how many there were. */
  found(finding: Omit<CampaignFinding, 'at' | 'count' | 'command'>, commandOf: () => string): void;
  /** What findings have come to, in place of those found. Their times are known by their runs. */
  conclude(findings: readonly Omit<CampaignFinding, 'at'>[]): void;
  end(state: CampaignStatus['state']): Promise<void>;
}

export const CAMPAIGN_FILES = ['campaign.json', 'campaign.html'];

const LOOK_EVERY_MS = 5000;
/** Drawing the page is most of what a coordinator computes, perhaps on a core that a worker needs. Findings are shown at once. */
const DRAW_EVERY_MS = 30_000;
/** The most points in the progress history. At this number, their spacing doubles. */
const MOMENTS_MAX = 240;

export type CampaignAbout = Pick<CampaignStatus, 'version' | 'id' | 'of' | 'label' | 'command' | 'wanted'>;

/** `resume`: whether to go on from what lies there, if it is the same campaign. */
export function openCampaignPage(folder: OutputFolder, about: CampaignAbout, resume: boolean): CampaignPage {
  const begin = Date.now();
  const past = resume ? readStatus(folder, about.id) : undefined;
  let status: CampaignStatus = {
    schema: 1,
    began: begin,
    runs: 0,
    workers: [],
    refusals: {},
    repeated: 0,
    differing: [],
    course: [],
    findings: [],
    ...past,
    ...about,
    now: begin,
    state: 'under way',
  };
  const times = new Map(status.findings.map(({ run, at }) => [run, at]));
  let apart = 1;
  let looks = 0;
  let drawn = { news: '', at: 0 };
  let writing: Promise<void> = Promise.resolve();

  const look = (): void => {
    const now = Date.now();
    const { runs, states = 0, workers } = status;
    const moment = { at: now, runs, states, threads: workers.reduce((sum, { threads }) => sum + threads, 0) };
    let course: readonly CampaignMoment[] = status.course;
    if (looks++ % apart === 0 || status.state !== 'under way') course = [...course, moment];
    if (course.length > MOMENTS_MAX) {
      course = course.filter((_, i) => i % 2 === 0);
      apart *= 2;
    }
    status = { ...status, now, course };
  };
  const write = async (): Promise<void> => {
    look();
    folder.write('campaign.json', `${JSON.stringify(status, null, 2)}\n`);
    const news = [status.findings.length, status.workers.length, status.canary].join();
    if (news === drawn.news && status.now - drawn.at < DRAW_EVERY_MS && status.state === 'under way') return;
    // It brings what draws charts, which takes a moment to load.
    const { renderCampaignPage } = await import('../../../report/campaign/render-campaign-page.ts');
    folder.write('campaign.html', await renderCampaignPage(status));
    drawn = { news, at: status.now };
  };
  // A full disk is told by what matters more.
  const timer = setInterval(() => {
    writing = writing.then(write).catch(() => {});
  }, LOOK_EVERY_MS);
  timer.unref();
  look();
  return {
    update(known) {
      status = { ...status, ...known };
    },
    found(finding, commandOf) {
      const at = Date.now();
      if (!times.has(finding.run)) times.set(finding.run, at);
      const known = status.findings.find(({ property }) => property === finding.property);
      const findings =
        known === undefined
          ? [...status.findings, { ...finding, at, count: 1, command: commandOf() }]
          : status.findings.map((each) => (each === known ? { ...each, count: each.count + 1 } : each));
      status = { ...status, findings };
    },
    conclude(findings) {
      const now = Date.now();
      const dated = findings.map((finding) => ({ ...finding, at: times.get(finding.run) ?? now }));
      status = { ...status, findings: dated.sort((a, b) => a.at - b.at) };
    },
    async end(state) {
      clearInterval(timer);
      await writing;
      status = { ...status, state };
      await write();
    },
  };
}

/** undefined where there is none, or of another campaign. */
function readStatus(folder: OutputFolder, id: string): CampaignStatus | undefined {
  try {
    const status = JSON.parse(readFileSync(folder.pathOf('campaign.json'), 'utf8')) as CampaignStatus;
    return status.schema === 1 && status.id === id ? status : undefined;
  } catch {
    return undefined;
  }
}
