/** Prints repair rules, with presets expanded. */
import { repairActions } from '../../services/repair/actions.ts';
import type { RepairRule } from '../../services/repair/repair.ts';
import { decodeDefault } from '../decode/record.ts';
import { repairRules } from '../format/repair-shape.ts';
import { printAlgorithm } from './print-algorithm.ts';
import { printQuantity } from './print-quantity.ts';
import { printText } from './print-text.ts';
import { differing, type Mapping, mapping, type WrittenField } from './yaml-layout.ts';

const defaults = decodeDefault(repairRules, '{rule: {}}');
const duration = (value: number): string => printQuantity('duration', value);

const printRule = ({ name, when, service, do: actions, limits }: RepairRule): WrittenField => {
  const standard = defaults().value[0].value!;
  const { budget, budgetPeriod, coolDown, maxBroken } = limits;
  return [
    name,
    mapping(
      ['when', differing(when, standard.when.value, printText)],
      ['service', service && printText(service)],
      [
        'do',
        differing(actions, standard.do, () =>
          actions.map((action) => printAlgorithm('repair action', action.name, action.options, repairActions)),
        ),
      ],
      [
        'budget',
        differing({ actions: budget, per: budgetPeriod }, standard.budget, () =>
          mapping(['actions', printQuantity('integer', budget)], ['per', duration(budgetPeriod)]),
        ),
      ],
      ['coolDown', differing(coolDown, standard.coolDown, duration)],
      ['maxBroken', differing(maxBroken, standard.maxBroken, (value) => printQuantity('share', value))],
    ),
  ];
};

export const printRepair = (rules: readonly RepairRule[]): Mapping => mapping(...rules.map(printRule));
