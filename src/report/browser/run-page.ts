/**
 * The script of a run's report, and of the pages of changes and remedies. Without it, the page shows its static drawings. It reads only
 * what the page carries.
 */
import type { FigureData } from '../html/figure-data.ts';
import { embeddedData } from './parts/dom.ts';
import { drawChartsWhenNear } from './parts/interactive-charts.ts';
import { startReportPage } from './parts/report-page.ts';

startReportPage();
drawChartsWhenNear(embeddedData<FigureData[]>('charts'));
