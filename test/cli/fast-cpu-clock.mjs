/** Preloaded: CPU time passes a thousand times as fast, so a command counts as slow from its start on any machine. */
const FACTOR = 1000;
const { cpuUsage } = process;

process.cpuUsage = (since = { user: 0, system: 0 }) => {
  const { user, system } = cpuUsage();
  return { user: FACTOR * user - since.user, system: FACTOR * system - since.system };
};
