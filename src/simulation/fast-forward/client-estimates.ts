/** Keeps account of what each client's extrapolated requests rest on, from which `measure/fast-forward/sampling-error.ts` bounds their error. */
import type { ClientSampling } from '../../measure/fast-forward/fast-forward-result.ts';
import type { ClientTally } from './client-tally.ts';
import { burstOf, correlationOf, type RegimeSample } from './sample.ts';

type Account = { -readonly [Field in keyof Omit<ClientSampling, 'probe' | 'requests'>]: number };

export class ClientEstimates {
  /** By client. */
  readonly accounts: readonly Account[];
  /** By client: the failures that the pilots predict for its extrapolated requests, less the sampled failures. */
  readonly pilotFailures: number[];

  constructor(clients: number) {
    this.accounts = Array.from({ length: clients }, () => ({
      sampled: 0,
      sampledFailures: 0,
      extrapolated: 0,
      weightSquares: 0,
      failureVariance: 0,
    }));
    this.pilotFailures = this.accounts.map(() => 0);
  }

  /** A window has joined a sample, outside its pilot. */
  addWindow({ ended, failed }: ClientTally): void {
    this.accounts.forEach((account, client) => {
      account.sampled += ended[client];
      account.sampledFailures += failed[client];
      this.pilotFailures[client] -= failed[client];
    });
  }

  /** The same for an extra request. */
  addExtra(client: number, hasFailed: boolean): void {
    this.accounts[client].sampled++;
    this.accounts[client].sampledFailures += Number(hasFailed);
  }

  /**
   * `requests` of the client were extrapolated from the sampled requests of `source`: the client itself, or its stand-in. The weight of
   * each of those n grows by `requests` / n, and the weights of the sample add up to what was extrapolated from it before. `further` requests
   * without a failure are known to the bound only: see `first-attempts.ts`.
   */
  addSegment(client: number, source: number, sample: RegimeSample, requests: number, further: number): void {
    const { outcomes, pilot, extrapolatedOf } = sample;
    const account = this.accounts[client];
    const sampled = Math.max(1, outcomes.ended[source]);
    const squares = (requests * (2 * extrapolatedOf[client] + requests)) / (sampled + further);
    const share = outcomes.failed[source] / sampled;
    extrapolatedOf[client] += requests;
    account.extrapolated += requests;
    account.weightSquares += squares;
    account.failureVariance += (squares + requests) * share * (1 - share) * correlationOf(sample) * burstOf(sample);
    if (pilot.failed[client] > 0) this.pilotFailures[client] += (requests * pilot.failed[client]) / pilot.ended[client];
  }
}
