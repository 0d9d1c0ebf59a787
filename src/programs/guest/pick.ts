import { hostModule } from './host.ts';

/** Members of one of the real Node's modules, named in one string. They must be synchronous, deterministic and free of I/O. */
export function pick(module: string, names: string): Record<string, unknown> {
  const real = hostModule<Record<string, unknown>>(module);
  const picked: Record<string, unknown> = {};
  for (const name of names.split(' ')) if (name in real) picked[name] = real[name];
  return picked;
}
