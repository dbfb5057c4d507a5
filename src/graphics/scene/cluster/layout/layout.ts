/**
 * Places the parts of the cluster picture. Position has one meaning: a band is an Availability
 * Zone, a row is a machine, and a column is an LSN. An opened machine grows in place, and the
 * others shrink but keep their order.
 */

import type { ClusterModel } from '../../../../analysis/cluster/model.ts';
import { splitPart } from '../../../../text/subject.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { bottom, clamp, rect } from '../../drawing/geometry.ts';
import { layoutBands } from './bands.ts';
import { layoutFrame, layoutServices, thinRowPx } from './frame.ts';
import { layoutInstances } from './instances.ts';
import { layoutColumns, layoutRows, placeNode, stackedRowPx } from './nodes.ts';
import type { ClusterLayout, ClusterShape, Frame, ZoneShape } from './types.ts';

/** A shorter band has its label beside its instances, instead of above them. */
const STACKED_LABEL_BAND_PX = 52;
const SIDE_LABEL_PX = 34;

const maxSegmentsPerNode = ({ zones }: ClusterModel): number =>
  Math.max(0, ...zones.flatMap(({ nodes }) => nodes.map(({ segments }) => segments.length)));

const pageSubjects = ({ subject, zones }: ClusterModel): readonly string[] =>
  (subject?.parts ?? []).map(splitPart).flatMap(([kind, id]) => {
    if (kind === 'pages') return zones.flatMap(({ nodes }) => nodes.map((node) => node.id));
    return kind === 'page' ? id : [];
  });

/**
 * A log that must show every record has no width to spare, and an opened group has its squares there.
 * Before its own row's old page, the word would be out of order.
 */
const wordShape = ({ word, row, log, volume, openedVolume }: ClusterModel) =>
  word && !(word.isFollowed || row?.name === word.rowName || log.isWhole || volume || openedVolume)
    ? { text: word.text, nodes: word.holders.map(({ node }) => node), hasAxis: log.hasAxis }
    : null;

export const shapeOf = (model: ClusterModel, offersReplica = false): ClusterShape => ({
  zones: model.zones.map(({ az, instances, nodes }) => ({
    az,
    instances: instances.map(({ id }) => id),
    nodes: nodes.map(({ id }) => id),
  })),
  writerId: model.writerId,
  openedId: model.opened?.id ?? null,
  pinnedId: model.zones.some(({ instances }) => instances.length > 2) ? model.pinnedId : null,
  ...(model.volume && {
    wiredIds: model.zones.flatMap(({ nodes }) => nodes.flatMap(({ id, wire }) => (wire ? id : []))),
  }),
  offerAz: offersReplica ? model.replicaOffer?.az : undefined,
  hasValues: model.row !== undefined,
  hasCount: model.count !== null,
  pageSubjects: pageSubjects(model),
  aliasedIds: model.zones.flatMap((zone) =>
    zone.instances.flatMap(({ id, alias }) => (alias ? id : [])),
  ),
  hasClient: model.client !== null,
  hasLine: !!model.client?.line,
  hasRestoredVolume: model.services.some(({ id }) => id === 'restored'),
  disk: model.disk === 'all segments' ? 'segments' : model.disk,
  segmentCount: model.disk === 'all segments' ? maxSegmentsPerNode(model) : 0,
  word: wordShape(model),
  hasSpans: model.log.spans !== null,
  columnCount: model.log.isWhole ? model.log.columns.length : null,
  isLogOnly:
    model.log.isWhole === true &&
    model.disk === 'nothing' &&
    model.zones.every(
      ({ instances, nodes }) => instances.length === 0 && nodes.every(({ action }) => !action),
    ),
});

/** Divides the left part of a band between the zone's label and its instances. */
function splitColumn(
  { y, h }: Rect,
  { instanceX: x, instanceW: w, isTight, isNarrow }: Frame,
  instanceCount: number,
) {
  const isDense = isTight || instanceCount > 2 || (isNarrow && h < 130);
  // A phone's lowest band needs its margin for a second row of replicas.
  const minPad = instanceCount > 1 && h < 72 ? 1 : 4;
  const pad = h < 100 || isDense ? minPad : 9;
  const labelPx = Math.min(h, isDense ? 20 : clamp(Math.round(h * 0.22), 20, 30));
  if (h >= STACKED_LABEL_BAND_PX || instanceCount === 0)
    return { label: rect(x, y + 1, w, labelPx), area: rect(x, y + labelPx, w, h - labelPx - pad) };
  return {
    label: rect(x - 4, y, SIDE_LABEL_PX, labelPx),
    area: rect(x + SIDE_LABEL_PX, y + pad, w - SIDE_LABEL_PX, h - 2 * pad),
  };
}

function layoutZone(zone: ZoneShape, band: Rect, shape: ClusterShape, frame: Frame) {
  const { instanceX: x, instanceW: w, isNarrow, nodeX, nodeW } = frame;
  const { openedId } = shape;
  const takesWidth = (ids: readonly string[]): boolean => isNarrow && ids.includes(openedId ?? '');
  const headPx = zone.instances.length > 0 ? 32 : 24;
  const column = { ...band, h: takesWidth(zone.nodes) ? headPx : band.h };
  let { label, area } = splitColumn(column, frame, zone.instances.length);
  let [rowsBand, openedBox]: [Rect, Rect | null] = [band, null];
  if (takesWidth(zone.instances)) {
    // The zone's other instances stand beside its rows, and need one line even if it has none.
    const lineCount = Math.max(zone.nodes.length, zone.instances.length > 1 ? 1.5 : 0);
    const rowsPx = Math.min(band.h * 0.36, lineCount * (thinRowPx(frame) + 3) + 7);
    rowsBand = { ...band, y: Math.round(bottom(band) - rowsPx), h: Math.round(rowsPx) };
    openedBox = rect(area.x, area.y, nodeX + nodeW - area.x, rowsBand.y - area.y);
    area = rect(x, rowsBand.y + 5, w, rowsBand.h - 10);
  }
  const rows = layoutRows(zone, rowsBand, frame, openedId, headPx);
  const { places, ...chips } = layoutInstances(zone, area, shape, frame, openedBox);
  const nodes = zone.nodes.flatMap((id, k) => (rows[k] ? { id, box: rows[k] } : []));
  return {
    place: { az: zone.az, band, label, ...chips },
    nodes,
    instances: places,
  };
}

export function layoutCluster(shape: ClusterShape, area: Rect): ClusterLayout {
  const frame = layoutFrame(shape, area);
  const bands = layoutBands(shape, frame);
  const zones = shape.zones.map((zone, k) =>
    layoutZone(zone, bands[k] ?? frame.bands, shape, frame),
  );
  const rows = zones.flatMap(({ nodes }) => nodes);
  const hasStackedRows =
    frame.isNarrow && !shape.isLogOnly && rows.every(({ box }) => box.h >= stackedRowPx(shape));
  const rowPx = Math.max(0, ...rows.map(({ id, box }) => (id === shape.openedId ? 0 : box.h)));
  const columns = layoutColumns(shape, frame, hasStackedRows, rowPx);
  return {
    ...frame,
    zones: zones.map(({ place }) => place),
    nodes: new Map(
      rows.map(({ id, box }) => [id, placeNode(id, box, shape, frame, columns, hasStackedRows)]),
    ),
    instances: new Map(
      zones.flatMap(({ instances }) => instances.map((each) => [each.id, each] as const)),
    ),
    services: layoutServices(shape, frame),
    writerId: shape.writerId,
    columns,
    hasStackedRows,
  };
}
