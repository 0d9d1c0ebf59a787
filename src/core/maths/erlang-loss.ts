/** Erlang's B formula: the chance that a Poisson arrival finds all `servers` busy, if `load` of them would be busy on average without a limit. */
export function erlangLoss(servers: number, load: number): number {
  let chance = 1;
  for (let count = 1; count <= servers && chance > 0; count++) chance = (load * chance) / (count + load * chance);
  return chance;
}
