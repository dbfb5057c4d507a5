/** Places the zones and rows, and the lines of labels above and below them. */
import type { LogCopies } from '../../../analysis/log/model.ts';
import { layoutCluster } from '../cluster/layout/layout.ts';
import type { ClusterLayout, NodePlace } from '../cluster/layout/types.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, rect } from '../drawing/geometry.ts';
import { NARROW_VIEWPORT_PX } from '../drawing/layers.ts';
import type { PictureSize } from '../drawing/picture.ts';

export const TAG_LINE_PX = 22;
/** A phone gives the zones' labels to the logs, because each node's name starts with its zone. */
const ZONE_LABEL_PX = 44;
/** The cluster picture leaves more space for a node's status than a fitted log can spare. */
const MAX_NAME_PX = 136;

export interface LogFrame extends PictureSize {
  /** The bands and rows, which are those of the cluster picture. */
  readonly cluster: ClusterLayout;
  /** The place of each track. */
  readonly rows: readonly NodePlace[];
  /** `left` and `right` are the ends of the logs, and `top` and `bottom` the edges of the bands. */
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
  readonly isPhone: boolean;
  readonly tagLines: number;
  readonly legend: Rect;
}

export function layoutLogFrame(
  { view, tracks }: LogCopies,
  { widthPx, heightPx }: PictureSize,
): LogFrame {
  const zones = view.zones.map(({ az }) => ({
    az,
    instances: [],
    nodes: tracks.filter((track) => track.az === az).map(({ name }) => name),
  }));
  const isPhone = widthPx < NARROW_VIEWPORT_PX;
  const [marginPx, hiddenPx] = isPhone ? [4, ZONE_LABEL_PX] : [12, 0];
  const sparePx = heightPx - 100 - 22 * tracks.length;
  const tagLines = Math.max(1, Math.min(isPhone ? 3 : 2, 1 + Math.floor(sparePx / TAG_LINE_PX)));
  const legendPx = widthPx < 1_100 && sparePx > 70 ? 36 : 18;
  const legend = rect(marginPx, heightPx - legendPx, widthPx - 2 * marginPx, legendPx);
  const plain = layoutCluster(
    {
      zones,
      writerId: null,
      openedId: null,
      pinnedId: null,
      hasClient: false,
      hasCount: false,
      pageSubjects: [],
      hasRestoredVolume: false,
      hasValues: false,
      segmentCount: 0,
      disk: 'nothing',
      hasSpans: true,
      columnCount: null,
      isLogOnly: true,
    },
    rect(marginPx - hiddenPx, 20, legend.w + hiddenPx, legend.y - tagLines * TAG_LINE_PX),
  );
  const left = Math.min(plain.columns.left, plain.nodeX + MAX_NAME_PX);
  const cluster = {
    ...plain,
    columns: { ...plain.columns, left },
    zones: plain.zones.map((zone) => ({
      ...zone,
      band: { ...zone.band, x: marginPx, w: legend.w },
    })),
  };
  const rows = [...plain.nodes.values()].map((place) => ({
    ...place,
    magnifier: null,
    note: place.note && { ...place.note, w: left - place.note.x },
  }));
  return {
    ...{ widthPx, heightPx, cluster, rows, left, isPhone, tagLines, legend },
    right: plain.columns.right,
    top: plain.bands.y,
    bottom: bottom(plain.bands),
  };
}
