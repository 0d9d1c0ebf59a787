/** All of them, in the order of the zoo. */

import type { Mutant } from './mutant.ts';
import { blunders } from './mutants/blunders.ts';
import { caches } from './mutants/caches.ts';
import { chained } from './mutants/chained.ts';
import { chains } from './mutants/chains.ts';
import { clients } from './mutants/clients.ts';
import { copies } from './mutants/copies.ts';
import { detectors } from './mutants/detectors.ts';
import { elections } from './mutants/elections.ts';
import { epaxos } from './mutants/epaxos.ts';
import { holdout } from './mutants/holdout.ts';
import { lapses } from './mutants/lapses.ts';
import { latent } from './mutants/latent.ts';
import { leases } from './mutants/leases.ts';
import { leftWaiting } from './mutants/left-waiting.ts';
import { liveness } from './mutants/liveness.ts';
import { membership } from './mutants/membership.ts';
import { memory } from './mutants/memory.ts';
import { missteps } from './mutants/missteps.ts';
import { mixUps } from './mutants/mix-ups.ts';
import { oversights } from './mutants/oversights.ts';
import { paxos } from './mutants/paxos.ts';
import { paxosSlips } from './mutants/paxos-slips.ts';
import { pitfalls } from './mutants/pitfalls.ts';
import { quorums } from './mutants/quorums.ts';
import { ranges } from './mutants/ranges.ts';
import { reads } from './mutants/reads.ts';
import { replication } from './mutants/replication.ts';
import { secondHoldout } from './mutants/second-holdout.ts';
import { shortcuts } from './mutants/shortcuts.ts';
import { slips } from './mutants/slips.ts';
import { snapshots } from './mutants/snapshots.ts';
import { storage } from './mutants/storage.ts';
import { unseen } from './mutants/unseen.ts';
import { upgrades } from './mutants/upgrades.ts';
import { viewstamped } from './mutants/viewstamped.ts';

/** By theme, named as its file. */
export const THEMES: Readonly<Record<string, readonly Mutant[]>> = {
  elections,
  replication,
  storage,
  membership,
  reads,
  liveness,
  slips,
  memory,
  paxos,
  'paxos-slips': paxosSlips,
  'left-waiting': leftWaiting,
  snapshots,
  'mix-ups': mixUps,
  copies,
  chains,
  quorums,
  upgrades,
  detectors,
  oversights,
  leases,
  shortcuts,
  lapses,
  blunders,
  missteps,
  pitfalls,
  ranges,
  caches,
  holdout,
  'second-holdout': secondHoldout,
  clients,
  viewstamped,
  epaxos,
  chained,
  latent,
  unseen,
};

export const MUTANTS: readonly Mutant[] = Object.values(THEMES).flat();
