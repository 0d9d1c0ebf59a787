import type { Kind } from '../kind.ts';
import { programFormat } from './format.ts';
import { programKind } from './kind.ts';
import type { ProgramSpec } from './program-spec.ts';
import { programNamed } from './registry.ts';
import { programReport } from './report.ts';

declare module '../../services/service.ts' {
  interface ServiceSpecs {
    program: ProgramSpec;
  }
}

export const program: Kind = {
  ...programKind,
  format: programFormat,
  report: programReport,
  hunt: { of: ({ program }: ProgramSpec) => programNamed(program).hunt },
};
