import type { ScaleLinear } from 'd3-scale';
import { area, curveLinear, curveStepAfter, line } from 'd3-shape';
import type { PlotMark, PlotPanel, TimeIntervalPoint, TimeValuePoint } from './plot.ts';

type Scale = ScaleLinear<number, number>;

/** Dots and bars that are many are drawn finer. */
const DENSE_POINT_COUNT = 120;
const THIN_BAR_PX = 3;

/** Whether a mark has so many points, or so narrow bars, that it is drawn finer. */
export const isDenseMark = ({ kind, points }: PlotMark, barPx: number): boolean =>
  kind === 'dots' || kind === 'stems' ? points.length > DENSE_POINT_COUNT : barPx < THIN_BAR_PX;

/** A mark as an SVG path, against the axes. Round line ends make dots of lines without length. */
export function markSvgPath(mark: PlotMark, x: Scale, y: Scale, barPx: number): string {
  switch (mark.kind) {
    case 'line': {
      const path = line<TimeValuePoint>(
        ([timeUs]) => x(timeUs),
        ([, value]) => y(value),
      );
      return path.curve(mark.stepped ? curveStepAfter : curveLinear)(mark.points) ?? '';
    }
    case 'area': {
      const path = area<TimeIntervalPoint>(
        ([timeUs]) => x(timeUs),
        ([, from]) => y(from),
        ([, , to]) => y(to),
      );
      return path.curve(mark.stepped ? curveStepAfter : curveLinear)(mark.points) ?? '';
    }
    case 'dots':
      // A line without length, round at its ends, is a dot.
      return mark.points
        .map(([timeUs, value]) => `M${formatPx(x(timeUs))} ${formatPx(y(value))}h0`)
        .join('');
    case 'stems':
      return mark.points
        .map(
          ([timeUs, value]) =>
            `M${formatPx(x(timeUs))} ${formatPx(y(0) - 1)}V${formatPx(y(value))}m-1.5 0a1.5 1.5 0 1 0 3 0a1.5 1.5 0 1 0-3 0`,
        )
        .join('');
    case 'rings':
      return mark.points
        .map(
          ([timeUs, value]) =>
            `M${formatPx(x(timeUs) - 3)} ${formatPx(y(value))}a3 3 0 1 0 6 0a3 3 0 1 0-6 0`,
        )
        .join('');
    case 'bars':
      return mark.points.map((bar) => barPath(bar, x, y, barPx)).join('');
    case 'caps':
      return mark.points
        .map(([timeUs, value]) => {
          const half = barPx / 2 + (barPx < THIN_BAR_PX ? 0 : 1);
          return `M${formatPx(x(timeUs) - half)} ${formatPx(y(value))}h${formatPx(2 * half)}`;
        })
        .join('');
    case 'cuts':
      return mark.points
        .map(
          ([timeUs, value]) => `M${formatPx(x(timeUs) - 3)} ${formatPx(y(value) + 4)}l3 -3.5l3 3.5`,
        )
        .join('');
  }
}

/** A part of a bar, a hair's breadth short of the next one where it is tall enough for that. */
function barPath([timeUs, from, to]: TimeIntervalPoint, x: Scale, y: Scale, barPx: number): string {
  const height = y(from) - y(to);
  const gap = height > 3 ? 1 : 0;
  const corner = `M${formatPx(x(timeUs) - barPx / 2)} ${formatPx(y(to) + gap)}`;
  return `${corner}h${formatPx(barPx)}v${formatPx(height - gap)}h${formatPx(-barPx)}z`;
}

const formatPx = (value: number): string => value.toFixed(1);

/** As wide as bars can be that stand so close, within what looks like a bar. */
export function barWidthPx(panels: readonly PlotPanel[], x: Scale): number {
  const times = panels.flatMap(({ marks }) =>
    marks.flatMap((mark) => (mark.kind === 'caps' ? mark.points.map(([timeUs]) => x(timeUs)) : [])),
  );
  const [first = 0] = times;
  const spacing = ((times.at(-1) ?? first) - first) / Math.max(1, times.length - 1);
  return Math.max(1.5, Math.min(9, spacing * 0.62));
}
