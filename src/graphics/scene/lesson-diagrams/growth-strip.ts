/** Draws the writes that ran while the volume grew. Each is a bar as long as its wait, so a quick one is a dot. */

import { max } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { Growth } from '../../../analysis/cluster/volume/growth.ts';
import { createMemo } from '../../../base/memoize.ts';
import { formatCount } from '../../../text/format.ts';
import { formatMillis } from '../../../text/time.ts';
import type { MeasureText } from '../drawing/display-list.ts';
import { rect } from '../drawing/geometry.ts';
import { font, Pen } from '../drawing/pen.ts';
import { sceneColors } from '../theme/scene-colors.ts';
import type { DiagramRenderer } from './diagram.ts';
import type { QuestionViewport } from './question-viewport.ts';

const DOT_PX = 8;
/** The cluster leaves this much free below its zones, unless it draws its services there. */
const FREE_PX = 24;

const heightOf = ({ bottomY }: QuestionViewport): number => (bottomY < 500 ? 32 : 44);

function summaryWordings({ writes }: Growth): readonly string[] {
  const commits = writes.filter(({ isCommitted }) => isCommitted);
  const slowestUs = max(commits, ({ sentUs, untilUs }) => untilUs - sentUs);
  if (slowestUs === undefined) return [];
  const [count, wait] = [formatCount(commits.length, 'commit'), formatMillis(slowestUs, 1)];
  const brief = `${count}, max ${wait}`;
  return [
    `${count}, the slowest in ${wait} (simulated)`,
    `${brief} (simulated)`,
    brief,
    `max ${wait}`,
  ];
}

function drawStrip(pen: Pen, growth: Growth, viewport: QuestionViewport): void {
  const { fromUs, endUs, untilUs, addedUs, writes } = growth;
  const { text, raised, ackTint, ack, warnText } = pen.colors;
  const { widthPx, bottomY, narrow } = viewport;
  const face = font(narrow ? 12 : 13, 600);
  const [left, right] = narrow ? [48, widthPx - 76] : [96, widthPx - Math.min(320, 0.3 * widthPx)];
  const h = heightOf(viewport) - 20;
  const [y, x] = [bottomY - h - 1, scaleLinear([fromUs, endUs], [left + DOT_PX, right - DOT_PX])];
  const baseline = y + h / 2 + 4;
  pen.text('name', 'Writes', left - 6, baseline, { face, align: 'right' });
  pen.rect('lane', 'slot', rect(left, y, right - left, h), 3, { fill: raised });
  pen.rect('past', 'slot', rect(left, y, x(untilUs) + DOT_PX - left, h), 3, { fill: ackTint });
  for (const [k, us] of addedUs.entries()) {
    pen.lines(`added-${k}`, 'mark', [x(us), y - 14, x(us), y + h], { stroke: text, width: 1 });
    pen.text(`added-${k}-name`, ['+10 GB', '+1'], x(us) + 4, y - 4, {
      face,
      fill: text,
      fitWidth: (right - left) / growth.requestedCount - 6,
    });
  }
  for (const [k, write] of writes.entries()) {
    const [start, end] = [x(write.sentUs) - DOT_PX / 2, x(write.untilUs) + DOT_PX / 2];
    const box = rect(start, y + (h - DOT_PX) / 2, end - start, DOT_PX);
    pen.rect(`write-${k}`, 'mark', box, DOT_PX / 2, { fill: write.hasWaited ? warnText : ack });
  }
  pen.text('summary', summaryWordings(growth), right + 6, baseline, {
    face,
    fill: text,
    fitWidth: widthPx - right - 8,
  });
}

/** Draws the strip below `render`'s picture, whenever `growthOf` returns a growth. */
export function withGrowthStrip<Data>(
  render: DiagramRenderer<Data>,
  measure: MeasureText,
  growthOf: (data: Data) => Growth | null,
): DiagramRenderer<Data> {
  const [growthMemo, aboveMemo] = [createMemo<Growth | null>(), createMemo<QuestionViewport>()];
  return (data, viewport, display) => {
    const growth = growthMemo([data], () => growthOf(data));
    // The space stays reserved, so that no machine moves when the strip appears.
    const above = aboveMemo([viewport], () => ({
      ...viewport,
      bottomY: viewport.bottomY - heightOf(viewport) + FREE_PX,
    }));
    const picture = render(data, above, display);
    if (!growth) return picture;
    const pen = new Pen(sceneColors(display.theme), measure);
    pen.withOwner('strip', 1, () => drawStrip(pen, growth, viewport));
    const [summary = 'no commit yet'] = summaryWordings(growth);
    return {
      ...picture,
      scene: { ...picture.scene, front: [...picture.scene.front, ...pen.items] },
      description: `${picture.description} While the volume grew: ${summary}.`,
    };
  };
}
