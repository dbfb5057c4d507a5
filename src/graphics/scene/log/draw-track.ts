import type { MachineModel, Note, RecordMark } from '../../../analysis/cluster-model/model.ts';
import type { ClickAction } from '../../../scenario/acts/click-action.ts';
import type { HostView } from '../../../sim/aurora/view/view.ts';
import type { ComponentStatus } from '../../../status/components/component-status.ts';
import { isNodeEmpty, nodeStatusInCluster } from '../../../status/components/empty-nodes.ts';
import { isDownOrDestroyed, isNodeReachable } from '../../../status/components/nodes.ts';
import { segmentStatus } from '../../../status/components/segments.ts';
import type { Axis } from '../cluster/columns/axis.ts';
import type { NodePlace } from '../cluster/layout/types.ts';
import { drawRecords } from '../cluster/log.ts';
import { drawNodeRow } from '../cluster/node-row.ts';
import type { Pen } from '../drawing/pen.ts';
import { type LogLayout, lsnRightEdgeX } from './log-layout.ts';
import { drawAckBadge, drawGossipBadge } from './record-marks.ts';
import { recordCellState } from './rows.ts';
import type { LogTrack } from './tracks.ts';

export const restartAction = (host: HostView): ClickAction | null =>
  isDownOrDestroyed(host)
    ? { act: { op: 'restore', target: host.id }, reason: null, on: true }
    : null;

const statusNote = ({ label, tone, icon }: ComponentStatus): Note => ({
  wordings: [label],
  tone: tone === 'fail' ? 'fail' : 'warn',
  icon,
});

function trackNote({ view }: LogLayout, { host, segment }: LogTrack): Note | null {
  if (!host) return { wordings: ['of each PG'], tone: 'plain' };
  const own = nodeStatusInCluster(view, host);
  // In a narrow row, the status icon would replace the power button.
  if (own.icon) return statusNote(isDownOrDestroyed(host) ? { ...own, icon: null } : own);
  if (!segment) return null;
  const status = segmentStatus(view, segment);
  // A segment is briefly catching up after most writes, and its row already shows that.
  if (status.icon && status.name !== 'catching up') return statusNote(status);
  return { wordings: [`SCL ${segment.scl}`, `${segment.scl}`], tone: 'plain' };
}

function machineOf(layout: LogLayout, track: LogTrack): MachineModel {
  const { name: id, host } = track;
  const common = { id, note: trackNote(layout, track), isDim: false };
  if (!host) return { ...common, status: '', health: 'up', action: null };
  const action = restartAction(host);
  const health = isNodeReachable(host) ? 'up' : action ? 'down' : 'unreachable';
  return { ...common, status: nodeStatusInCluster(layout.view, host).label, health, action };
}

function drawBadges(
  pen: Pen,
  { columns, from, view }: LogLayout,
  track: LogTrack,
  { logY, record, box }: NodePlace,
  marks: readonly RecordMark[],
  { xs }: Axis,
): void {
  marks.forEach((mark, k) => {
    const [column, x = 0] = [columns[from + k], xs[k]];
    const segment = column?.kind === 'record' && track.segmentOf(column.entry.group);
    if (!segment || mark === 'none') return;
    const { entry } = column;
    if (mark === 'pending' && recordCellState(view, segment, entry) === 'acknowledged')
      drawAckBadge(pen, `ack-${entry.lsn}`, x, logY, Math.max(2.5, record.w * 0.3));
    if (entry.stored.get(segment.id)?.via === 'gossip')
      drawGossipBadge(pen, `gossip-${entry.lsn}`, x, Math.max(box.y + 4, logY - record.h / 2 - 5));
  });
}

/** Draws one row: its card, name and status, and its records. */
export function drawLogTrack(
  pen: Pen,
  layout: LogLayout,
  row: number,
  marks: readonly RecordMark[],
  axis: Axis,
): void {
  const [track, place] = [layout.tracks[row], layout.rows[row]];
  if (!track || !place) return;
  const { name, host, segment } = track;
  const hasLog = !host || (host.state !== 'lost' && !isNodeEmpty(layout.view, host));
  const node = {
    ...machineOf(layout, track),
    // An empty log shows a message in place of its lines.
    hasLog: hasLog && layout.columns.some(({ kind }) => kind === 'record'),
    ...{ segments: [], copied: null, rebuild: null },
  };
  const isSclInView =
    segment && axis.lsns.length > 0 && lsnRightEdgeX(layout, segment.scl) !== null;
  const log = { marks, scl: isSclInView ? segment.scl : null, rebuild: null };
  // A row without a node has a longer name, and needs no power icon.
  const label = host
    ? place
    : { ...place, name: { ...place.name, w: 60 }, note: place.box.h < 42 ? null : place.note };
  pen.withOwner(segment?.id ?? name, 1, () => {
    drawNodeRow(pen, node, label, layout.cluster.columns, 'nothing', true);
    if (!hasLog) return;
    drawRecords(pen, log, place, axis, layout.cluster);
    drawBadges(pen, layout, track, place, marks, axis);
  });
}
