/** Names the followed write above the logs, and says what each of its records is. */
import type { LogModel } from '../../../../analysis/cluster/model.ts';
import { clamp } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import type { ClusterLayout } from '../layout/types.ts';
import { font } from '../marks.ts';
import { type Axis, boundaryX, columnOpacity } from './axis.ts';

/** A write of one row has an undo record, the row's record and a commit record. */
const MAX_NAMED_RECORDS = 3;

/** Returns the write, unless it is out of view or its label has no line. */
function labeledWrite(log: LogModel, axis: Axis, layout: ClusterLayout) {
  const write = log.valueRecord?.write;
  const hasLine = !log.spans && (layout.hasUpperLine || !(log.hasAxis || layout.isNarrow));
  if (!write || !hasLine || !axis.wide || columnOpacity(axis, layout, axis.wide.index) === 0)
    return null;
  // Another transaction's record between these would look like a part of the write.
  return write.records.every(({ lsn }, k, [first]) => lsn - k === first?.lsn) ? write : null;
}

/** Returns the left and right ends of the label, or null if there is none. */
export function drawWriteLabel(
  pen: Pen,
  log: LogModel,
  axis: Axis,
  layout: ClusterLayout,
): readonly [number, number] | null {
  const write = labeledWrite(log, axis, layout);
  if (!write) return null;
  const { bands, columns, isNarrow, hasUpperLine } = layout;
  const { colors } = pen;
  const { records, name } = write;
  const left = boundaryX(axis, layout, (records[0]?.lsn ?? 0) - 1);
  const end = boundaryX(axis, layout, records.at(-1)?.lsn ?? 0);
  const roles =
    records.length > MAX_NAMED_RECORDS
      ? `${records.length} records`
      : records.map(({ role }) => role).join(isNarrow ? '+' : ' + ');
  const [face, nameFace] = [font(12), font(12, 650)];
  const w = pen.measure(roles, face.font);
  if (w > columns.right - columns.left) return null;
  const x = clamp((left + end) / 2, columns.left + w / 2, columns.right - w / 2);
  const y = bands.y - (log.hasAxis ? 22 : 4);
  const bracket = [left + 2, y + 3, left + 2, y, end - 2, y, end - 2, y + 3];
  pen.poly('write', 'ruler', bracket, { stroke: colors.lineStrong, width: 1.25 });
  pen.text('roles', roles, x, y - 4, { face, fill: colors.muted, align: 'center' });
  if (hasUpperLine && !log.hasAxis && !isNarrow)
    pen.text('write-name', name, x, y - 19, { face: nameFace, fill: colors.text, align: 'center' });
  return [Math.min(left, x - w / 2), Math.max(end, x + w / 2)];
}
