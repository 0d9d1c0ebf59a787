/** The library: `import { compare, run } from 'fivenines'`. */
import './service-kinds/registry.ts';

export { DAY, HOUR, MILLISECOND, MINUTE, SECOND, YEAR } from './core/time.ts';
export type { FaultInjection, FaultKind, Strike } from './engine/faults/fault-kind.ts';
export type { FaultEffects } from './engine/kernel/observations/fault-effects.ts';
export type { RunResult, Summary } from './engine/measure/result.ts';
export type { RepairAction } from './engine/service-runtime/repair/actions.ts';
export type { HistoryValue } from './engine/verify/history/history-value.ts';
export type { Invariant, InvariantContext } from './engine/verify/invariant.ts';
export {
  checkIsolation,
  type TransactionEvent,
  type TransactionHistory,
} from './engine/verify/isolation/check-isolation.ts';
export type {
  DependencyEdge,
  IsolationAnomaly,
  IsolationResult,
  ShownTransaction,
} from './engine/verify/isolation/isolation-result.ts';
export type { AnomalyType, IsolationModel } from './engine/verify/isolation/models.ts';
export type { CheckOptions } from './engine/verify/linearizability/check-linearizability.ts';
export {
  type CheckedLinearizability,
  checkLinearizable,
  type History,
} from './engine/verify/linearizability/check-linearizable.ts';
export { registerModel } from './engine/verify/linearizability/models.ts';
export type { SequentialSpecification } from './engine/verify/linearizability/sequential-specification.ts';
export type { CommandProgress as Progress } from './host/commands/parts/progress.ts';
export { compare, run } from './host/library/functions.ts';
export type { CompareCallOptions as CompareOptions, RunCallOptions as RunOptions } from './host/library/options.ts';
export type { Plugin, PluginRegistries } from './host/plugins/plugin.ts';
export { UsageError } from './host/process/usage-error.ts';
export type {
  ProgramAdapter,
  ProgramAttempt,
  ProgramNode,
  ProgramOperation,
  ProgramReport,
  ProgramRun,
  ProgramStart,
} from './programs/adapter.ts';
export type { ComparisonResult } from './report/comparison/comparison-files.ts';
export type { RunFindings } from './report/findings/findings.ts';
export {
  assembleResultWithFindings as assembleResult,
  type ResultWithFindings as Result,
} from './report/findings/with-findings.ts';
export type { ScenarioSource } from './scenario/files/scenario-source.ts';
export { type ParsedScenario, type ParseOptions, parseScenario } from './scenario/parse-scenario.ts';
export type { Problem } from './scenario/problems/problem.ts';
export {
  type ExpandedKey,
  type Product,
  type ProductSettings,
  SettingsError,
  type SettingsSection,
} from './scenario/products/product.ts';
export type { Scenario } from './scenario/scenario.ts';
export type { ScenarioInput } from './scenario/scenario-input.ts';
export { defineSystem } from './search/protocols/define-system.ts';
export { defineLab, type ProtocolLab } from './search/protocols/lab/protocol-lab.ts';
export type {
  FaultBounds,
  NodePlace,
  SystemCall,
  SystemDefinition,
  SystemEnvironment,
  SystemFault,
  SystemNodeView,
  SystemProcess,
  SystemTask,
  SystemView,
} from './search/protocols/system.ts';
export type { SystemNames } from './search/protocols/system-names.ts';
export type {
  RequestServer,
  ServerHost,
  ServerRequest,
  ServiceKindDefinition,
} from './service-kinds/custom/definition.ts';
export { buildSimulation, type Simulation } from './simulation/build-simulation.ts';
export { findCauses } from './simulation/compare/find-causes.ts';
export type { TippingMap } from './simulation/compare/tipping-map.ts';
export { type StartedRun, type StepRows, startRun } from './simulation/records/start-run.ts';
export type { FailoverRow, JobRow, RequestRow, ScalingRow, ValueRow } from './simulation/records/tables.ts';
export { runScenario } from './simulation/run-scenario.ts';
