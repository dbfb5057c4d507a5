import type { PlotData } from '../../../graphics/scene/incidents/plots.ts';
import type { IncidentName } from '../../incidents/names.ts';
import thumbnails from './thumbnails.json' with { type: 'json' };

/**
 * Returns a coarse copy of the strip of an incident's run without a fix. `thumbnail.slow.test.ts` generates
 * the data from the runs, so that the list need not simulate them.
 */
export function thumbnailData(name: IncidentName): PlotData {
  const { kind, rows } = thumbnails[name];
  const series = rows.map((row) => [...row].map(Number));
  if (kind === 'metric')
    return { kind, lines: series.map((values, i) => ({ source: `${i}`, values })) };
  // For requests, each row is the upper edge of one band, so that rounding keeps the total steady.
  const [lower = [], middle = [], upper = []] = series;
  const seconds = lower.map((succeeded, i) => {
    const [failedEdge, hangingEdge] = [middle[i] ?? 0, upper[i] ?? 0];
    return { succeeded, failed: failedEdge - succeeded, hanging: hangingEdge - failedEdge };
  });
  return { kind: 'requests', seconds };
}
