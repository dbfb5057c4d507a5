/** Draws the protection group's hexagon, which counts the replies against the read quorum. */
import type { SixLogs } from '../../../analysis/history/recovery-logs-types.ts';
import { plural } from '../../../text/format.ts';
import type { Pen } from '../drawing/pen.ts';
import {
  drawGroupHexagon,
  drawSegmentSector,
  type Hexagon,
  type SegmentSector,
} from '../lesson-diagrams/segments.ts';
import { baselineIn, type SixLogsLayout } from './layout.ts';

/** Fills the sectors of the read quorum, and only outlines those that replied after it. */
const sectorsOf = ({ zones }: SixLogs): readonly SegmentSector[] =>
  zones
    .flatMap(({ nodes }) => nodes)
    .flatMap(({ id, isDown, segment }): SegmentSector[] => {
      if (!segment) return [];
      const replied = segment.isLateReply ? 'stored' : 'acked';
      const appearance = segment.hasReplied ? replied : isDown ? 'dead' : 'pending';
      return [{ id: `sector:${id}`, slot: segment.slot, host: id, appearance }];
    })
    // A segment and its replacement share a slot.
    .filter(({ slot }, i, all) => all.findIndex((each) => each.slot === slot) === i);

function readQuorumText(logs: SixLogs): string {
  const { replies, readQuorum } = logs.recovery;
  const late = sectorsOf(logs).filter(({ appearance }) => appearance === 'stored').length;
  return late > 0 ? `the first ${replies - late} sufficed` : `a read quorum needs ${readQuorum}`;
}

function drawBesideLogs(
  pen: Pen,
  logs: SixLogs,
  { fonts, isBrief }: SixLogsLayout,
  hexagon: Hexagon,
): void {
  const { colors } = pen;
  const { replies, hasReadQuorum, missingWriteQuorum } = logs.recovery;
  const { x, y, r } = hexagon;
  drawGroupHexagon(pen, hexagon, sectorsOf(logs), {
    value: String(replies),
    hasQuorum: hasReadQuorum,
    caption: plural(replies, 'reply', 'replies'),
  });
  const line = (name: string, text: string, dy: number, fill: string, face = fonts.strong) =>
    pen.text(name, text, x, y + dy, { face, fill, align: 'center' });
  if (!isBrief) line('group', 'protection group', -r - 14, colors.muted, fonts.label);
  line('read-quorum', readQuorumText(logs), r + 24, hasReadQuorum ? colors.ackText : colors.muted);
  if (missingWriteQuorum)
    line('write-quorum', `reopening needs ${missingWriteQuorum} up`, r + 44, colors.failText);
}

function drawInFooter(pen: Pen, logs: SixLogs, { footer, fonts }: SixLogsLayout): void {
  const { colors } = pen;
  const { replies, hasReadQuorum, missingWriteQuorum } = logs.recovery;
  const hexagon = { x: footer.x + 16, y: footer.y + footer.h / 2, r: 12 };
  const shape = { r: 11, hole: 0.4, gap: 1.5, pairGap: 1.5 };
  for (const sector of sectorsOf(logs))
    pen.withOwner(`sector:${sector.host}`, 1, () =>
      // Hatching is illegible at this size.
      drawSegmentSector(
        pen,
        hexagon,
        { ...sector, appearance: sector.appearance === 'acked' ? 'acked' : 'idle' },
        shape,
      ),
    );
  const need = missingWriteQuorum
    ? `reopening needs ${missingWriteQuorum} up`
    : readQuorumText(logs);
  const text = `${replies} ${plural(replies, 'reply', 'replies')}; ${need}`;
  pen.text('replies', text, footer.x + 32, baselineIn(footer, fonts.strong), {
    face: fonts.strong,
    fill: missingWriteQuorum ? colors.failText : hasReadQuorum ? colors.ackText : colors.muted,
  });
}

export function drawReplies(pen: Pen, logs: SixLogs, layout: SixLogsLayout): void {
  if (layout.hexagon) drawBesideLogs(pen, logs, layout, layout.hexagon);
  else if (layout.footer.h > 0) drawInFooter(pen, logs, layout);
}

/** Returns the nodes that replied to recovery, from the highest SCL to the lowest. */
export const rankReplies = ({ zones }: SixLogs) =>
  zones
    .flatMap(({ nodes }) => nodes)
    .flatMap(({ id, segment }) => (segment?.hasReplied ? { id, scl: segment.scl } : []))
    .sort((a, b) => b.scl - a.scl);
