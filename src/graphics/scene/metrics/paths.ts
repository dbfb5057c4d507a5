import type { ScaleLinear } from 'd3-scale';
import { area, curveLinear, curveStepAfter, line } from 'd3-shape';
import type { PlotMark, PlotPanel, TimeIntervalPoint, TimeValuePoint } from './plot.ts';

type Scale = ScaleLinear<number, number>;

/** Dots and stems are drawn smaller when a mark has more points than this. */
const DENSE_POINT_COUNT = 120;
const THIN_BAR_PX = 3;

/** True if a mark has so many points, or such narrow bars, that it needs thinner strokes. */
export const isDenseMark = ({ kind, points }: PlotMark, barPx: number): boolean =>
  kind === 'dots' || kind === 'stems' ? points.length > DENSE_POINT_COUNT : barPx < THIN_BAR_PX;

/** Returns the SVG path data for a mark, using the given scales. */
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
      // A zero-length line with round caps renders as a dot.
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

/**
 * Returns the path of one section of a stacked bar. If the section is tall enough, a 1-pixel gap
 * separates it from the next.
 */
function barPath([timeUs, from, to]: TimeIntervalPoint, x: Scale, y: Scale, barPx: number): string {
  const height = y(from) - y(to);
  const gap = height > 3 ? 1 : 0;
  const corner = `M${formatPx(x(timeUs) - barPx / 2)} ${formatPx(y(to) + gap)}`;
  return `${corner}h${formatPx(barPx)}v${formatPx(height - gap)}h${formatPx(-barPx)}z`;
}

const formatPx = (value: number): string => value.toFixed(1);

/**
 * Returns a bar width proportional to the average spacing between bars, clamped to between 1.5 and
 * 9 pixels.
 */
export function barWidthPx(panels: readonly PlotPanel[], x: Scale): number {
  const times = panels.flatMap(({ marks }) =>
    marks.flatMap((mark) => (mark.kind === 'caps' ? mark.points.map(([timeUs]) => x(timeUs)) : [])),
  );
  const [first = 0] = times;
  const spacing = ((times.at(-1) ?? first) - first) / Math.max(1, times.length - 1);
  return Math.max(1.5, Math.min(9, spacing * 0.62));
}
