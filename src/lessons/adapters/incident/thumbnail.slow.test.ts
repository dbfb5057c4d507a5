import { mean, range } from 'd3-array';
import { expect, it } from 'vitest';
import { recordRun } from '../../../analysis/incidents/recorder.ts';
import { maxPlotValue } from '../../../graphics/scene/incidents/plots.ts';
import type { Incident } from '../../incidents/incident.ts';
import { INCIDENTS } from '../../incidents/incidents.ts';
import { plotData } from './plot-data.ts';

const POINTS = 30;

/** Reduces each series of an incident's strip to a string with one digit, from 0 to 9, per point. */
function thumbnailOf({ run, plot }: Incident) {
  const data = plotData(plot, recordRun(run));
  const series =
    data.kind === 'metric'
      ? data.lines.map(({ values }) => values)
      : [
          data.seconds.map(({ succeeded }) => succeeded),
          data.seconds.map(({ succeeded, failed }) => succeeded + failed),
          data.seconds.map(({ succeeded, failed, hanging }) => succeeded + failed + hanging),
        ];
  const rows = series.map((values) =>
    range(POINTS)
      .map((i) => values.slice((i * values.length) / POINTS, ((i + 1) * values.length) / POINTS))
      .map((bucket) => Math.round((9 * (mean(bucket) ?? 0)) / maxPlotValue(data)))
      .join(''),
  );
  return { kind: data.kind, rows };
}

it('has a thumbnail of each incident that matches its run (update with -u)', async () => {
  const thumbnails = Object.entries(INCIDENTS).map(([name, each]) => [name, thumbnailOf(each)]);
  const json = JSON.stringify(Object.fromEntries(thumbnails), null, 2);
  await expect(`${json}\n`).toMatchFileSnapshot('./thumbnails.json');
});
