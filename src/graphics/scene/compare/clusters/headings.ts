/** Draws each side's name, result and method. In a narrow picture, they form a switch. */
import type { Side, TwoClustersModel } from '../../../../analysis/two-clusters/model.ts';
import { font, textColor } from '../../cluster/marks.ts';
import type { Part } from '../../cluster/parts.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { insetRect } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import { after, drawLabel } from './label.ts';
import { SIDES, type SidesLayout } from './layout.ts';

const TITLES = { aurora: 'Aurora', mysql: 'Mirrored MySQL' } as const;
const MYSQL_METHOD = [
  'sends logs along a chain, and waits for every disk. Its primary sends the pages later.',
  'sends logs along a chain, waits for all, and sends pages later',
  'sends logs along a chain, and pages later',
];

function drawHeading(
  pen: Pen,
  side: Side,
  { results, auroraMethod }: TwoClustersModel,
  box: Rect,
): void {
  const { colors } = pen;
  const line = { ...box, y: box.y + 1, h: 24 };
  const rest = after(
    line,
    10 + drawLabel(pen, 'title', [TITLES[side]], line, { face: font(19, 700), fill: colors.text }),
  );
  const { wordings, tone } = results[side];
  const resultPx = drawLabel(pen, 'result', wordings, rest, {
    face: font(15, 700),
    fill: textColor(colors, tone),
    align: 'right',
  });
  if (side === 'mysql')
    drawLabel(pen, 'source', ['as in the 2017 paper', 'of 2017'], {
      ...rest,
      y: rest.y + 2,
      w: rest.w - resultPx - 8,
    });
  drawLabel(
    pen,
    'method',
    side === 'mysql' ? MYSQL_METHOD : auroraMethod,
    { ...box, y: box.y + 25, h: 18 },
    { face: font(13) },
  );
}

function drawSwitch(
  pen: Pen,
  side: Side,
  { results }: TwoClustersModel,
  head: Rect,
  isShown: boolean,
): void {
  const { colors } = pen;
  const box = insetRect(head, 2, 3);
  pen.rect(
    'plate',
    'frame',
    box,
    10,
    isShown
      ? { fill: colors.card, stroke: colors.text, width: 2 }
      : { fill: colors.zone, stroke: colors.line },
  );
  const line = { ...insetRect(box, 8, 2), h: 18 };
  const names =
    side === 'mysql' ? ['MySQL, as in the 2017 paper', 'MySQL (2017 paper)', 'MySQL'] : ['Aurora'];
  drawLabel(pen, 'title', names, line, {
    face: font(13, 700),
    fill: isShown ? colors.text : colors.selected,
    align: 'center',
  });
  const { wordings, tone } = results[side];
  drawLabel(
    pen,
    'result',
    wordings,
    { ...line, y: line.y + 17 },
    { face: font(13, 600), fill: textColor(colors, tone), align: 'center' },
  );
}

export const headingParts = (
  model: TwoClustersModel,
  { heads, isNarrow }: SidesLayout,
  shown: Side,
): readonly Part[] =>
  SIDES.map((side) => ({
    key: side,
    owner: `side:${side}`,
    data: [model.results[side], model.auroraMethod, shown],
    draw: (pen) =>
      isNarrow
        ? drawSwitch(pen, side, model, heads[side], side === shown)
        : drawHeading(pen, side, model, heads[side]),
  }));
