/**
 * Real servers and keys have arbitrary names, so chance decides where a hash places them. Simulated ones are called `n1` and `k0` in
 * every run. Salting their hashes with the seed makes each run another deployment.
 */
import { murmur3 } from '../hash.ts';

/** An integer in [0, 2³²). It comes from no stream, because a reseed must not move keys. */
export const hashSaltOf = (seed: number): number => murmur3(`${seed}/hash-salt`);

const GENERATED_KEY = /^k\d/;

/** Only generated keys are salted. The keys of probes and scripts are chosen for their partitions before the seed is known. */
export const hashKey = (key: string, salt: number): number => murmur3(key, GENERATED_KEY.test(key) ? salt : 0);
