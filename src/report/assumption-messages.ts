/** What a result says about the guesses and gaps of its scenario. */
import type { ScenarioAssumptions } from '../engine/measure/result.ts';

const percent = (share: number): string => (share > 0 && share < 0.01 ? '< 1 %' : `${Math.round(100 * share)} %`);

function valuesSentence({ values, loss }: ScenarioAssumptions, whose: string): string {
  const count = `The scenario has ${values} assumed ${values === 1 ? 'value' : 'values'}`;
  if (loss === undefined) return `${count}.`;
  const basis = loss.basis === 'downtime' ? 'downtime rests' : 'failed requests rest';
  const first = loss.first.map(({ path, share }) => `${path} (${percent(share)})`).join(', ');
  return `${count}, and ${percent(loss.share)} of ${whose} ${basis} on ${values === 1 ? 'it' : 'them'}.${first && ` Replace first: ${first}.`}`;
}

/** Undefined unless users reach less than half of the services of a draft, whose availability then says little about the system. */
export function partialReachSentence(assumptions: ScenarioAssumptions | undefined): string | undefined {
  const { services = 0, unreached = [] } = assumptions ?? {};
  if (2 * unreached.length <= services || services === 0) return undefined;
  return `Users reach only ${services - unreached.length} of ${services} services, so this is not the availability of the system.`;
}

/** `whose` precedes "downtime". */
export function assumptionSentences(assumptions: ScenarioAssumptions | undefined, whose = 'the'): string[] {
  if (assumptions === undefined) return [];
  const { values, leftOut, unreached } = assumptions;
  return [
    values > 0 && valuesSentence(assumptions, whose),
    unreached.length > 0 && `No request reaches ${unreached.join(', ')}, so failures there do not count.`,
    leftOut.length > 0 && `Left out: ${leftOut.map((text) => text.replace(/\.$/, '')).join('; ')}.`,
  ].filter((sentence) => sentence !== false);
}
