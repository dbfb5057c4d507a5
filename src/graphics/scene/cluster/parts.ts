/** Lists the parts of the picture that change only with an event, in paint order. */

import type { ClusterModel, LogModel, NodeModel } from '../../../analysis/cluster/model.ts';
import type { Pen } from '../drawing/pen.ts';
import { drawClient } from './client.ts';
import type { Axis } from './columns/axis.ts';
import { drawHeadings, headingsOf } from './columns/headings.ts';
import { drawCount } from './count.ts';
import type { ClusterDisplay } from './display.ts';
import { drawInstanceCard } from './instance-card.ts';
import { drawLanes } from './lanes.ts';
import type { ClusterLayout } from './layout/types.ts';
import { drawAxis, drawMarkers, hasLogSpace } from './log.ts';
import { drawNodeRow, drawSelection } from './node-row.ts';
import { isLogCovered } from './pages/reconstruction.ts';
import { drawRecords } from './records.ts';
import { drawReadWires, readWiresOf } from './replicas/read-wires.ts';
import { drawOmitted, drawService, drawWayBack } from './services.ts';
import { drawDiskNotice, drawStoppedLog } from './stopped-log.ts';
import { drawCopyLabel, drawWire, wiresOf } from './wires.ts';
import {
  drawGroupName,
  drawOverflowChip,
  drawReplicaSlot,
  drawZoneLabel,
  groupNameBox,
} from './zones.ts';

/** Something that is redrawn only when its `data` differs from the previous frame's. */
export interface Part {
  readonly key: string;
  /** The ID that the part's display items carry. */
  readonly owner: string;
  readonly data: unknown;
  readonly isDim?: boolean;
  draw(pen: Pen): void;
}

export const part = (
  owner: string,
  data: unknown,
  draw: Part['draw'],
  isDim = false,
  key = owner,
): Part => ({ key, owner, data, isDim, draw });

function nodeParts(
  { marks, scl, wire, selection, stopped, logWrite, ...rest }: NodeModel,
  { disk }: ClusterModel,
  { nodes, columns }: ClusterLayout,
  hasControls: boolean,
): readonly Part[] {
  const { id, isDim } = rest;
  const row = nodes.get(id);
  if (!row) return [];
  const node = { ...rest, hasLog: marks !== null };
  const draw = (pen: Pen) => drawNodeRow(pen, node, row, columns, disk, hasControls);
  const card = part(id, node, draw, isDim);
  if (!selection) return [card];
  return [card, part(`selection:${id}`, selection, (pen) => drawSelection(pen, selection, row))];
}

function zoneParts(
  model: ClusterModel,
  layout: ClusterLayout,
  hasControls: boolean,
): readonly Part[] {
  return model.zones.flatMap((zone, k): Part[] => {
    const place = layout.zones[k];
    if (!place) return [];
    const { az, failure } = zone;
    const [{ overflow, replicaSlot }, offer] = [place, model.replicaOffer];
    return [
      part(`zone:${az}`, [failure, zone.action !== null], (pen) =>
        drawZoneLabel(pen, zone, place, hasControls),
      ),
      overflow ? part(`more-instances:${az}`, null, (pen) => drawOverflowChip(pen, overflow)) : [],
      replicaSlot && offer && hasControls
        ? part('offer', offer, (pen) => drawReplicaSlot(pen, offer, replicaSlot))
        : [],
      zone.instances.flatMap(({ stream, reads, pages, ...rest }) => {
        const card = layout.instances.get(rest.id);
        // The card does not show page numbers, so they are left out of `data`. Otherwise, every
        // cache hit would redraw the card.
        const data = [rest, card?.note, pages.map(({ state }) => state)];
        if (!card) return [];
        const draw = (pen: Pen) =>
          drawInstanceCard(pen, { ...rest, pages }, card, hasControls, layout.instances.size > 2);
        return part(rest.id, data, draw, rest.isDim);
      }),
      model.volume ? [] : zone.nodes.flatMap((node) => nodeParts(node, model, layout, hasControls)),
    ].flat();
  });
}

function groupNamePart(model: ClusterModel, layout: ClusterLayout): Part | [] {
  const [group, box] = [model.count?.group, groupNameBox(model, layout)];
  if (group == null || !box) return [];
  const draw = (pen: Pen) => drawGroupName(pen, group, box, !!model.map && layout.isNarrow);
  return { key: 'group name', owner: 'group', data: group, draw };
}

export function machineParts(
  model: ClusterModel,
  layout: ClusterLayout,
  hasControls: boolean,
): readonly Part[] {
  const { client, count, services, omitted, wayBack } = model;
  const writer = layout.instances.get(model.writerId ?? '');
  const countBox = writer?.count;
  const [headings, readWires] = [headingsOf(model), readWiresOf(model)];
  return [
    layout.hasHeadings && !model.volume
      ? part('headings', headings, (pen) => drawHeadings(pen, headings, layout))
      : [],
    wiresOf(model).map((wire) =>
      part(`wire:${wire.from}-${wire.to}`, wire, (pen) => drawWire(pen, wire, layout)),
    ),
    client && readWires.length > 0
      ? part('read wires', [readWires, client.instanceId], (pen) =>
          drawReadWires(pen, readWires, layout, client.instanceId),
        )
      : [],
    client ? part('clients', client, (pen) => drawClient(pen, client, layout)) : [],
    zoneParts(model, layout, hasControls),
    count && countBox ? part('group', count, (pen) => drawCount(pen, count, writer)) : [],
    groupNamePart(model, layout),
    omitted ? part('omitted', omitted, (pen) => drawOmitted(pen, omitted, layout)) : [],
    wayBack && !omitted && hasControls
      ? part('back', wayBack, (pen) => drawWayBack(pen, wayBack, layout))
      : [],
    services.flatMap((service) => {
      const box = layout.services.get(service.id);
      return box ? part(service.id, service, (pen) => drawService(pen, service, box)) : [];
    }),
  ].flat();
}

function logPart(model: NodeModel, log: LogModel, layout: ClusterLayout, axis: Axis): Part | [] {
  const { id, marks, scl, rebuild, gossip, lanes, stopped, diskNotice, isDim } = model;
  const { diskValue, merge, note } = model;
  const place = layout.nodes.get(id);
  const node = { marks, scl, rebuild, gossip, diskValue, merge, note };
  if (!place || place.isOpen || !hasLogSpace(layout) || isLogCovered(model, place)) return [];
  const row = { place, axis, layout };
  const draw = (pen: Pen): void => {
    if (lanes) drawLanes(pen, lanes, row);
    else if (diskNotice) drawDiskNotice(pen, diskNotice, row);
    else if (stopped) drawStoppedLog(pen, { marks, stopped, diskValue, note }, log, row);
    else drawRecords(pen, node, row);
  };
  const data = [node, lanes, axis, diskNotice, stopped && [stopped, log.valueRecord]];
  return part(id, data, draw, isDim, `log:${id}`);
}

export function logParts(model: ClusterModel, layout: ClusterLayout, axis: Axis): readonly Part[] {
  if (!layout.hasHeadings || model.volume) return [];
  const { zones, log, copies } = model;
  const rows = zones.flatMap(({ nodes }) =>
    nodes.flatMap((node) => logPart(node, log, layout, axis)),
  );
  return [
    ...rows,
    part('axis', [log.columns, log.spans, log.hasAxis, axis], (pen) =>
      drawAxis(pen, log, axis, layout),
    ),
    // An arrow's label overlaps the rows, so it is drawn after them.
    ...copies
      .filter(({ label }) => label)
      .map((copy) => part(`copy:${copy.to}`, copy, (pen) => drawCopyLabel(pen, copy, layout))),
  ];
}

export function markerPart(
  { log, services, elapsed, omitted, wayBack, zones }: ClusterModel,
  layout: ClusterLayout,
  axis: Axis,
  display: ClusterDisplay,
): Part {
  const ids = [
    ...services.map(({ id }) => id),
    ...(elapsed || omitted || wayBack ? ['control'] : []),
  ];
  const stoppedIds = zones.flatMap(({ nodes }) =>
    nodes.flatMap(({ id, stopped, diskNotice }) => (stopped || diskNotice ? id : [])),
  );
  return part('markers', [log.markers, axis, ids, stoppedIds], (pen) =>
    drawMarkers(pen, log, axis, layout, display, ids, stoppedIds),
  );
}
