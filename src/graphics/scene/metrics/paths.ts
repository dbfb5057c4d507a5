import type { ScaleLinear } from 'd3-scale';
import { area, curveLinear, curveStepAfter, line } from 'd3-shape';
import type { PaintStyle } from '../drawing/display-list.ts';
import type { SceneColors } from '../theme/scene-colors.ts';
import { SERIES_STYLES } from './mark-styles.ts';
import type { PlotMark, TimeIntervalPoint, TimeValuePoint } from './plot.ts';

type Scale = ScaleLinear<number, number>;

/** Dots and stems are drawn smaller when a mark has more points than this. */
const DENSE_POINT_COUNT = 120;

/** Returns the fill and stroke of a mark. */
export function plotMarkStyle({ kind, series, points }: PlotMark, colors: SceneColors): PaintStyle {
  const style: PaintStyle = SERIES_STYLES[series](colors);
  if (kind !== 'dots' && kind !== 'stems') return style;
  const width = points.length > DENSE_POINT_COUNT ? 1.5 : 3.5;
  return { stroke: style.stroke ?? colors.ackStroke, width: kind === 'dots' ? width + 1 : width };
}

/** Returns the SVG path data for a mark, using the given scales. */
export function markSvgPath(mark: PlotMark, x: Scale, y: Scale): string {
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
  }
}

const formatPx = (value: number): string => value.toFixed(1);
