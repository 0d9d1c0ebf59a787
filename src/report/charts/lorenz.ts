/** The Lorenz curve of each service that spreads requests or tasks: how unevenly its machines share them. */
import { measurementsOf } from '../../engine/measure/metric-families.ts';
import { type ChartMaker, ROWS, type Row } from '../chart.ts';
import { INK } from '../theme.ts';
import { tip } from './encodings.ts';
import { firstDrawn, legendColumns, lineStyles } from './layout.ts';

const MAX_CURVES = 8;
const EVEN = 'even';

export const lorenzChart: ChartMaker = (result) => {
  const spreading = measurementsOf(result.summary).filter(({ family }) => family.spreads !== undefined);
  const all = spreading.flatMap(({ service: name }) => {
    const load = result.summary.load[name];
    return load === undefined || load.nodes.length < 2 || load.mean === 0 ? [] : [{ name, load }];
  });
  const services = all.slice(0, MAX_CURVES);
  if (services.length === 0) return undefined;
  const rows: Row[] = services.flatMap(({ name, load }) =>
    load.lorenz.map((share, i) => ({
      service: name,
      machines: (100 * i) / (load.lorenz.length - 1),
      load: 100 * share,
    })),
  );
  const what = [...new Set(spreading.map(({ family }) => family.spreads))].join(' or ');
  const several = services.length > 1;
  const words = several
    ? ''
    : ` Gini ${services[0].load.gini.toFixed(3)}, Jain’s index ${services[0].load.jain.toFixed(3)}.`;
  const names = services.map(({ name }) => name);
  const axis = { format: '~f', values: [0, 25, 50, 75, 100] };
  return {
    name: 'lorenz',
    section: 'Load',
    isFileOnly: true,
    title: 'Load distribution (Lorenz curve)',
    caption: `The share of the ${what} that went to a given share of the least loaded nodes, averaged over the runs. The grey diagonal is a perfectly even load, and the Gini coefficient is twice the area between it and the curve.${words}${firstDrawn(services.length, all.length, 'services')}`,
    columns: ['service', 'machines', 'load'],
    rows: [...rows, ...[0, 100].map((at) => ({ service: EVEN, machines: at, load: at }))],
    spec: {
      data: { name: ROWS },
      width: 320,
      height: 260,
      layer: [
        {
          transform: [{ filter: { field: 'service', equal: EVEN } }],
          mark: { type: 'line', strokeDash: [4, 4], strokeWidth: 1, opacity: 0.6, color: INK },
          encoding: {
            x: { field: 'machines', type: 'quantitative' },
            y: { field: 'load', type: 'quantitative' },
          },
        },
        {
          transform: [{ filter: `datum.service != '${EVEN}'` }],
          mark: { type: 'line', strokeWidth: 2 },
          encoding: {
            x: { field: 'machines', type: 'quantitative', title: 'machines, least loaded first, %', axis },
            y: { field: 'load', type: 'quantitative', title: `${what}, %`, axis },
            ...lineStyles('service', names, several ? { title: null, columns: legendColumns(names) } : null),
            tooltip: [tip('service'), tip('machines', 'machines, %', '.3~g'), tip('load', `${what}, %`, '.3~g')],
          },
        },
      ],
    },
  };
};
