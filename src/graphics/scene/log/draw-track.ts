import type { MachineModel, Note } from '../../../analysis/cluster/model.ts';
import type { LogMark } from '../../../analysis/log/model.ts';
import type { LogTrack } from '../../../analysis/log/tracks.ts';
import type { ClickAction } from '../../../scenario/acts/click-action.ts';
import type { HostView } from '../../../sim/aurora/view/view.ts';
import type { ComponentStatus } from '../../../status/components/component-status.ts';
import { isNodeEmpty, nodeStatusInCluster } from '../../../status/components/empty-nodes.ts';
import { isDownOrDestroyed, isNodeReachable } from '../../../status/components/nodes.ts';
import { segmentStatus } from '../../../status/components/segments.ts';
import type { Axis } from '../cluster/columns/axis.ts';
import { drawRecordMark, drawSclUnderLog } from '../cluster/marks.ts';
import { drawNodeRow } from '../cluster/node-row.ts';
import type { Pen } from '../drawing/pen.ts';
import { type LogLayout, visibleLsnX } from './log-layout.ts';
import { drawAckBadge } from './record-marks.ts';

export const restartAction = (host: HostView): ClickAction | null =>
  isDownOrDestroyed(host)
    ? { act: { op: 'restore', target: host.id }, reason: null, on: true }
    : null;

const statusNote = ({ label, tone, icon }: ComponentStatus): Note => ({
  wordings: [label],
  tone: tone === 'fail' ? 'fail' : 'warn',
  icon,
});

function trackNote({ view, isFitted }: LogLayout, { host, segment }: LogTrack): Note | null {
  if (!host) return { wordings: ['of each group', 'per group'], tone: 'plain' };
  const own = nodeStatusInCluster(view, host);
  // In a narrow row, the status icon would replace the power button.
  if (own.icon) return statusNote(isDownOrDestroyed(host) ? { ...own, icon: null } : own);
  if (!segment) return null;
  const status = segmentStatus(view, segment);
  // A segment is briefly catching up after most writes, and its row already shows that.
  if (status.icon && status.name !== 'catching up') return statusNote(status);
  return isFitted ? null : { wordings: [`SCL ${segment.scl}`, `${segment.scl}`], tone: 'plain' };
}

function machineOf(layout: LogLayout, track: LogTrack): MachineModel {
  const { name: id, host } = track;
  const common = { id, note: trackNote(layout, track), isDim: false };
  if (!host) return { ...common, status: '', health: 'up', action: null };
  const action = restartAction(host);
  const health = isNodeReachable(host) ? 'up' : action ? 'down' : 'unreachable';
  return { ...common, status: nodeStatusInCluster(layout.view, host).label, health, action };
}

const hasDisk = ({ view }: LogLayout, { host }: LogTrack): boolean =>
  !host || (host.state !== 'lost' && !isNodeEmpty(view, host));

export function drawTrackCard(pen: Pen, layout: LogLayout, row: number): void {
  const [track, place] = [layout.tracks[row], layout.rows[row]];
  if (!track || !place) return;
  const hasRecords = layout.columns.some(({ kind }) => kind === 'record');
  const node = {
    ...machineOf(layout, track),
    hasLog: hasRecords && hasDisk(layout, track),
    ...{ segments: [], copied: null, rebuild: null },
  };
  // A row without a node has a longer name, and needs no power icon.
  const label = track.host
    ? place
    : { ...place, name: { ...place.name, w: 60 }, note: place.box.h < 42 ? null : place.note };
  // Without a line of records, the status would take the space of the fitted log's blocks.
  const columns = { ...layout.cluster.columns, ...(layout.isFitted && { right: layout.left }) };
  drawNodeRow(pen, node, label, columns, 'nothing', true);
}

/** Draws a row's single records, and its SCL. */
export function drawTrackRecords(
  pen: Pen,
  layout: LogLayout,
  row: number,
  marks: readonly LogMark[],
  { xs }: Axis,
): void {
  const { columns, from, cells, left, columnPx } = layout;
  const [track, place] = [layout.tracks[row], layout.rows[row]];
  if (!track || !place || !hasDisk(layout, track)) return;
  const { logY: y, record } = place;
  marks.forEach((mark, k) => {
    const [column, x = 0] = [columns[from + k], xs[k]];
    const segment = column?.kind === 'record' && track.segmentOf(column.entry.group);
    if (!segment) return;
    const { entry } = column;
    drawRecordMark(pen, `record-${entry.lsn}`, mark, { x, y, ...record });
    if (mark === 'pending' && cells.isAcked(segment, entry))
      drawAckBadge(pen, `ack-${entry.lsn}`, x, y, Math.max(2.5, record.w * 0.3));
  });
  const sclX = track.segment && marks.length > 0 ? visibleLsnX(layout, track.segment.scl) : null;
  if (sclX !== null) drawSclUnderLog(pen, Math.max(left, sclX - columnPx / 2), place);
}
