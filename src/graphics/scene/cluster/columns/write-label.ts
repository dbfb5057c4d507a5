/** Names the followed write above the logs, and says what each of its records is. */
import type { LogModel } from '../../../../analysis/cluster-model/model.ts';
import { clamp } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import type { ClusterLayout } from '../layout/types.ts';
import { font } from '../marks.ts';
import type { Axis } from './axis.ts';

/** A write of one row has an undo record, the row's record and a commit record. */
const MAX_NAMED_RECORDS = 3;

/** Returns the left and right ends of the label, or null if there is none. */
export function drawWriteLabel(
  pen: Pen,
  log: LogModel,
  axis: Axis,
  layout: ClusterLayout,
): readonly [number, number] | null {
  const { bands, columns, isNarrow } = layout;
  const write = log.valueRecord?.write;
  const xs = (write?.records ?? []).flatMap(({ lsn }) => axis.xs[axis.lsns.indexOf(lsn)] ?? []);
  const valueX = axis.xs[axis.wide?.index ?? -1] ?? -Infinity;
  if (!write || log.spans || valueX < columns.left || valueX > columns.right) return null;
  const { colors } = pen;
  const [face, nameFace] = [font(12), font(12, 650)];
  const left = Math.max(columns.left, Math.min(...xs) - columns.pitch / 2);
  const end = Math.min(columns.right, Math.max(...xs) + columns.pitch / 2);
  const { records, name } = write;
  // Another transaction's record between these would look like a part of the write.
  if (records.some(({ lsn }, k) => lsn - k !== records[0]?.lsn)) return null;
  const roles =
    records.length > MAX_NAMED_RECORDS
      ? `${records.length} records`
      : records.map(({ role }) => role).join(isNarrow ? '+' : ' + ');
  const w = pen.measure(roles, face.font);
  if (w > columns.right - columns.left) return null;
  const x = clamp((left + end) / 2, columns.left + w / 2, columns.right - w / 2);
  const y = bands.y - (log.hasAxis ? 22 : 4);
  pen.poly('write', 'ruler', [left + 2, y + 3, left + 2, y, end - 2, y, end - 2, y + 3], {
    stroke: colors.lineStrong,
    width: 1.25,
  });
  pen.text('roles', roles, x, y - 4, { face, fill: colors.muted, align: 'center' });
  if (!log.hasAxis && !isNarrow)
    pen.text('write-name', name, x, y - 19, { face: nameFace, fill: colors.text, align: 'center' });
  return [Math.min(left, x - w / 2), Math.max(end, x + w / 2)];
}
