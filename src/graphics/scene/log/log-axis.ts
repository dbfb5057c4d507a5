/** Describes the visible columns, their brackets and the lines, for the cluster picture's functions. */
import type { LogMarker, LogModel, LogSpan } from '../../../analysis/cluster-model/model.ts';
import { runningReplicas } from '../../../status/components/nodes.ts';
import type { Axis } from '../cluster/columns/axis.ts';
import { rect } from '../drawing/geometry.ts';
import type { LogColumn } from './columns.ts';
import { type LogLayout, lastLsnOf, lsnRightEdgeX } from './log-layout.ts';

/** Returns the bounds and label of each visible annulled range. A range spans all rows. */
export function annulledRanges({ view, columns, from, to, xOf, top, bottom }: LogLayout) {
  const lsns = columns.slice(from, to).map(lastLsnOf);
  return view.volume.ranges.flatMap(({ above, upTo }) => {
    const isInside = (lsn: number): boolean => lsn > above && lsn <= upTo;
    const first = lsns.findIndex(isInside);
    if (first < 0) return [];
    const [x, endX] = [xOf(from + first), xOf(from + lsns.findLastIndex(isInside) + 1)];
    return { above, box: rect(x, top, endX - x, bottom - top), label: `${above + 1}–${upTo}` };
  });
}

function mtrSpans(columns: readonly LogColumn[]): readonly LogSpan[] {
  const spans: LogSpan[] = [];
  columns.forEach((column, k) => {
    if (column.kind === 'cancelled') return;
    const { lsn, mtr, cpl } = column.entry;
    const previous = columns[k - 1];
    const continues = previous && previous.kind !== 'cancelled' && previous.entry.mtr === mtr;
    spans.push({ first: (continues && spans.pop()?.first) || lsn, last: lsn, isClosed: cpl });
  });
  return spans;
}

/**
 * Returns the lines for the VDL, the VCL and the PGCL, without any that would coincide with an
 * earlier one.
 */
function completenessMarkers(layout: LogLayout): readonly LogMarker[] {
  const { durable, groups, view } = layout;
  if (!durable) return [];
  const [only] = groups.length === 1 ? groups : [];
  const dashed = (name: string, lsn: number): LogMarker => ({
    id: name.toLowerCase(),
    lsn,
    wordings: [`${name} ${lsn}`, name],
    tone: 'plain',
    isDashed: true,
  });
  const candidates: readonly LogMarker[] = [
    { id: 'vdl', lsn: durable.lsn, wordings: [`VDL ${durable.lsn}`], tone: 'ack' },
    dashed('VCL', view.volume.vcl),
    ...(only ? [dashed('PGCL', only.pgcl)] : []),
  ];
  let lastX = -Infinity;
  return candidates.filter(({ lsn }) => {
    const x = lsnRightEdgeX(layout, lsn);
    if (x === null || x <= lastX) return false;
    lastX = x;
    return true;
  });
}

/** Returns a line at the lowest read point, if that is visibly behind the VDL. */
function readPointMarkers(layout: LogLayout): readonly LogMarker[] {
  const replicas = runningReplicas(layout.view);
  const { vdl } = layout.view.volume;
  const lsn = Math.min(vdl, ...replicas.map(({ readPoint }) => readPoint));
  if (lsnRightEdgeX(layout, lsn) === lsnRightEdgeX(layout, vdl)) return [];
  const ids = replicas.flatMap(({ id, readPoint }) => (readPoint === lsn ? id : []));
  const name = ids.length > 2 ? `${ids.length} replicas` : ids.join(' and ');
  return [
    {
      id: 'read-point',
      lsn,
      wordings: [`read point of ${name}: ${lsn}`, name],
      tone: 'page',
      isDashed: true,
    },
  ];
}

export function buildLogAxis(layout: LogLayout): { log: LogModel; axis: Axis } {
  const { from, to, xOf, columnPx } = layout;
  const columns = layout.columns.slice(from, to);
  const truncations = annulledRanges(layout).map(
    ({ above, label }): LogMarker => ({
      id: `truncated-${above}`,
      lsn: above,
      wordings: [`annulled: ${label}`, label],
      tone: 'fail',
      isDashed: true,
    }),
  );
  return {
    log: {
      columns: columns.map((column) => ({
        lsn: lastLsnOf(column),
        issuedUs: null,
        isAnnulled: column.kind === 'cancelled' || column.entry.annulled,
        followsJump: false,
      })),
      lsnsPerColumn: 1,
      hasAxis: true,
      spans: mtrSpans(columns),
      markers: [
        ...completenessMarkers(layout),
        ...truncations.reverse(),
        ...readPointMarkers(layout),
      ],
    },
    axis: {
      lsns: columns.map(lastLsnOf),
      // A column that stands for a range is placed where its last LSN would be.
      xs: columns.map((_, k) => xOf(from + k + 1) - columnPx / 2),
      first: 0,
    },
  };
}
