/** Draws each side's name, result and method. In a narrow picture, they form a switch. */

import type { Note } from '../../../../analysis/cluster/model.ts';
import type { Side, TwoClustersModel } from '../../../../analysis/compare/clusters/model.ts';
import { textColor } from '../../cluster/marks.ts';
import { type Part, part } from '../../cluster/parts.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { after, insetRect } from '../../drawing/geometry.ts';
import { font, type Pen } from '../../drawing/pen.ts';
import { type NarrowView, SIDES, type SidesLayout } from './layout.ts';

const TITLES = { aurora: 'Aurora', mysql: 'Mirrored MySQL' } as const;
const MYSQL_METHOD = [
  'sends logs along a chain, and waits for every disk. Its primary sends the pages later.',
  'sends logs along a chain, waits for all, and sends pages later',
  'sends logs along a chain, and pages later',
];

const REPLICA_METHODS = {
  aurora: [
    'shares its storage with its replicas. They copy nothing, and write no disk.',
    'shares its storage with its replicas',
  ],
  mysql: [
    'gives its replica a full copy. The replica then repeats every write on its own disks.',
    'has a replica that repeats every write on its own disks',
  ],
};

function drawHeading(
  pen: Pen,
  side: Side,
  { results, auroraMethod, mysql }: TwoClustersModel,
  box: Rect,
  hasMethod: boolean,
): void {
  const { colors } = pen;
  const line = { ...box, y: box.y + 1, h: 24 };
  const titlePx = pen.labelIn('title', TITLES[side], line, {
    face: font(19, 700),
    fill: colors.text,
  });
  const rest = after(line, 10 + titlePx);
  const { wordings, tone } = results[side];
  const resultPx = pen.labelIn('result', wordings, rest, {
    face: font(15, 700),
    fill: textColor(colors, tone),
    align: 'right',
  });
  if (side === 'mysql')
    pen.labelIn('source', ['as in the 2017 paper', 'of 2017'], {
      ...rest,
      y: rest.y + 2,
      w: rest.w - resultPx - 8,
    });
  if (!hasMethod) return;
  const own = side === 'mysql' ? MYSQL_METHOD : auroraMethod;
  const method = mysql.replica ? REPLICA_METHODS[side] : own;
  pen.labelIn('method', method, { ...box, y: box.y + 25, h: 18 }, { face: font(13) });
}

/** Draws one part of the switch, and returns its two lines and the style of its title. */
function drawSwitchPlate(pen: Pen, head: Rect, isShown: boolean) {
  const { card, text, zone, line, selected } = pen.colors;
  const box = insetRect(head, 2, 3);
  const plate = isShown ? { fill: card, stroke: text, width: 2 } : { fill: zone, stroke: line };
  pen.rect('plate', 'frame', box, 10, plate);
  const first = { ...insetRect(box, 4, 2), h: 18 };
  const style = { face: font(13, 700), fill: isShown ? text : selected, align: 'center' } as const;
  return { first, second: { ...first, y: first.y + 17 }, style };
}

function drawReplicasSwitch(pen: Pen, head: Rect, isShown: boolean): void {
  const { first, second, style } = drawSwitchPlate(pen, head, isShown);
  pen.labelIn('title-0', 'Both', first, style);
  pen.labelIn('title-1', 'replicas', second, style);
}

function drawSwitch(pen: Pen, side: Side, result: Note, head: Rect, isShown: boolean): void {
  const { first, second, style } = drawSwitchPlate(pen, head, isShown);
  const names =
    side === 'mysql' ? ['MySQL, as in the 2017 paper', 'MySQL (2017 paper)', 'MySQL'] : ['Aurora'];
  pen.labelIn('title', names, first, style);
  const fill = textColor(pen.colors, result.tone);
  pen.labelIn('result', result.wordings, second, { ...style, face: font(13, 600), fill });
}

export const headingParts = (
  model: TwoClustersModel,
  { heads, replicasHead, isNarrow, hasSmallPrint }: SidesLayout,
  shown: NarrowView,
): readonly Part[] => [
  ...SIDES.map((side) =>
    part(`side:${side}`, [model.results[side], model.auroraMethod], (pen) =>
      isNarrow
        ? drawSwitch(pen, side, model.results[side], heads[side], side === shown)
        : drawHeading(pen, side, model, heads[side], hasSmallPrint),
    ),
  ),
  part('side:replicas', null, (pen) => {
    if (replicasHead) drawReplicasSwitch(pen, replicasHead, shown === 'replicas');
  }),
];
