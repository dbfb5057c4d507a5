/** Draws each side's name, result and method. In a narrow picture, they form a switch. */
import type { Side, TwoClustersModel } from '../../../../analysis/compare/clusters/model.ts';
import { font, textColor } from '../../cluster/marks.ts';
import { type Part, part } from '../../cluster/parts.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { insetRect } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import { after, drawLabel } from './label.ts';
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
  if (!hasMethod) return;
  drawLabel(
    pen,
    'method',
    mysql.replica ? REPLICA_METHODS[side] : side === 'mysql' ? MYSQL_METHOD : auroraMethod,
    { ...box, y: box.y + 25, h: 18 },
    { face: font(13) },
  );
}

/** Draws one part of the switch, and returns its first line. */
function drawSwitchPlate(pen: Pen, head: Rect, isShown: boolean): Rect {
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
  return { ...insetRect(box, 4, 2), h: 18 };
}

function drawReplicasSwitch(pen: Pen, head: Rect, isShown: boolean): void {
  const line = drawSwitchPlate(pen, head, isShown);
  for (const [k, word] of ['Both', 'replicas'].entries())
    drawLabel(
      pen,
      `title-${k}`,
      [word],
      { ...line, y: line.y + 17 * k },
      {
        face: font(13, 700),
        fill: isShown ? pen.colors.text : pen.colors.selected,
        align: 'center',
      },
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
  const line = drawSwitchPlate(pen, head, isShown);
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
  { heads, replicasHead, isNarrow, hasSmallPrint }: SidesLayout,
  shown: NarrowView,
): readonly Part[] => [
  ...SIDES.map((side) =>
    part(`side:${side}`, [model.results[side], model.auroraMethod], (pen) =>
      isNarrow
        ? drawSwitch(pen, side, model, heads[side], side === shown)
        : drawHeading(pen, side, model, heads[side], hasSmallPrint),
    ),
  ),
  part('side:replicas', null, (pen) => {
    if (replicasHead) drawReplicasSwitch(pen, replicasHead, shown === 'replicas');
  }),
];
