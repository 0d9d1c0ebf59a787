/**
 * Warns of input that had no effect, for all commands. Plug-ins are checked once the input is read, and faults once they are simulated
 * (`simulation/untouched-faults.ts`). Settings are checked when a scenario is compiled (`scenario/compile/ineffective-settings.ts`).
 */

import type { ParsedScenario } from '../../../scenario/parse-scenario.ts';
import type { PluginUse } from '../../plugins/unused-plugins.ts';
import { sayAside } from '../../process/line-aside.ts';
import type { PluginArguments } from './options.ts';

/** `warnings`: sentences without a full stop. */
export function warnOfUnusedInput(warnings: readonly string[]): void {
  for (const warning of warnings) sayAside(`fivenines: warning: ${warning}`);
}

/** Sentences without a full stop about the `--plugin` modules that the command does not use. */
export async function unusedPlugins({ plugin }: PluginArguments, use: PluginUse): Promise<string[]> {
  // Loaded on demand, because it imports every registry.
  return plugin.length === 0 ? [] : (await import('../../plugins/unused-plugins.ts')).unusedPluginWarnings(plugin, use);
}

export const warnOfUnusedPlugins = async (args: PluginArguments, use: PluginUse): Promise<void> =>
  warnOfUnusedInput(await unusedPlugins(args, use));

type ValidScenario = Pick<ParsedScenario & { ok: true }, 'scenario' | 'products'>;

/** What the runs of these files use. Products have been expanded in their scenarios. */
export const useOfRuns = (files: readonly ValidScenario[]): PluginUse => ({
  scenarios: files.map(({ scenario }) => scenario),
  named: files.flatMap(({ products = [] }) => products.map(({ product }) => product)),
});

/** The same with what their comparisons use. */
export const useOfFiles = (files: readonly ValidScenario[]): PluginUse => ({
  ...useOfRuns(files),
  texts: files.map(({ scenario }) => JSON.stringify(scenario.compare ?? '')),
});
