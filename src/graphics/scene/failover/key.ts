import type { Wordings } from '../../../analysis/cluster/model.ts';
import { formatCount } from '../../../text/format.ts';
import { formatRedo } from '../../../text/redo-size.ts';
import { after, drawLabel } from '../compare/clusters/label.ts';
import { center } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { replayedFill } from '../drawing/pile.ts';
import type { FailoverLayout } from './layout.ts';
import { drawBrickAt } from './wires.ts';

/** Says what a brick stands for and, as far as there is space, what its colors mean. */
export function drawKey(pen: Pen, layout: FailoverLayout): void {
  const { key, grid, face, px, recordBytes } = layout;
  const { colors } = pen;
  const records = formatCount(grid.recordsPerBrick, 'redo record');
  const unit = `${records} (${formatRedo(grid.recordsPerBrick * recordBytes)})`;
  const entries: readonly (readonly [string, Wordings])[] = [
    [
      colors.ack,
      [`${unit} that no page has yet, on either side`, `${unit} not yet in a page`, unit],
    ],
    [colors.redo, ['not yet on disk']],
    [replayedFill(colors), ['replayed']],
  ];
  const style = { face: face(13) };
  const sourcePx = drawLabel(pen, 'simulated', ['simulated'], key, { ...style, align: 'right' });
  if (!layout.hasBands) return;
  let line = { ...key, w: key.w - sourcePx - 8 };
  for (const [k, [fill, wordings]] of entries.entries()) {
    const textX = grid.pitchX + 4;
    const textPx = drawLabel(pen, `key-${k}`, wordings, after(line, textX), style);
    if (textPx === 0) return;
    drawBrickAt(pen, `brick-${k}`, layout, { x: line.x + grid.pitchX / 2, y: center(key).y }, fill);
    line = after(line, textX + textPx + px(18));
  }
}
