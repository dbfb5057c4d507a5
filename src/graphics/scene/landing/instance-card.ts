import {
  currentWriter,
  findInstanceView,
  findRecoveringInstance,
  isNodeReachable,
  nodeStatus,
} from '../../../status/components/nodes.ts';
import type { MeasureText, Rect } from '../drawing/display-list.ts';
import { bottom } from '../drawing/geometry.ts';
import { drawIcon } from '../drawing/icons.ts';
import type { Pen } from '../drawing/pen.ts';
import { type CanvasFont, canvasFonts, createCanvasFont } from '../theme/fonts.ts';
import type { LandingMoment } from './landing-moment.ts';
import type { LandingLayout } from './layout.ts';

/** The instance between the client and storage: the writer, or the replica whose read is shown. */
interface InstanceCard {
  readonly id: string;
  readonly name: string;
  /** The secondary label: the instance's status, its role or the VDL. May be empty. */
  readonly detail: string;
  readonly isWriter: boolean;
  readonly isUnreachable: boolean;
  readonly bounds: Rect;
  /** The combined width of the text and the power icon. */
  readonly contentPx: number;
}

/** A shorter card shows its name and detail on one line. */
const TWO_LINE_MIN_HEIGHT_PX = 42;
const ICON_PX = 18;
const DETAIL_FACE = createCanvasFont('ui', 12, 600);

const nameFace = ({ h }: Rect): CanvasFont =>
  h >= 52 ? canvasFonts.cardTitle : canvasFonts.countSmall;

export function layoutInstanceCard(
  { view, page, write, stepping }: LandingMoment,
  { writer: box }: LandingLayout,
  measure: MeasureText,
): InstanceCard | null {
  const instance = page
    ? findInstanceView(view, page.instance)
    : (findRecoveringInstance(view) ?? currentWriter(view));
  if (!instance) return null;
  const { id } = instance;
  const isUnreachable = !isNodeReachable(instance);
  const isWriter = instance.role !== 'replica';
  const name = !isWriter ? id : id === 'W' ? 'Writer' : `Writer ${id}`;
  const vdl = stepping && write && write.stages.length > 3 ? `VDL ${view.volume.vdl}` : '';
  const detail = isUnreachable ? nodeStatus(instance).label : isWriter ? vdl : 'read replica';
  const [nameW, detailW] = [measure(name, nameFace(box).font), measure(detail, DETAIL_FACE.font)];
  const textW = box.h < TWO_LINE_MIN_HEIGHT_PX ? nameW + detailW + 6 : Math.max(nameW, detailW);
  const contentPx = textW + ICON_PX + box.w / 10;
  const w = Math.max(box.w, contentPx + 28);
  const bounds = { ...box, x: box.x + (box.w - w) / 2, w };
  return { id, name, detail, isWriter, isUnreachable, bounds, contentPx };
}

export function drawInstanceCard(pen: Pen, card: InstanceCard, { center, r }: LandingLayout): void {
  const { colors } = pen;
  const { id, name, detail, isWriter, isUnreachable, bounds, contentPx } = card;
  const solid = {
    stroke: isWriter ? colors.text : colors.lineStrong,
    width: isWriter ? 2.25 : 1.25,
  };
  const edge = isUnreachable ? { stroke: colors.failStroke, width: 2, dash: [6, 4] } : solid;
  pen.lines('stem', 'edge', [center.x, bottom(bounds), center.x, center.y - r], edge);
  pen.withOwner(id, 1, () =>
    pen.rect('plate', 'frame', bounds, bounds.h / 2, { fill: colors.surface, ...edge }),
  );
  const face = nameFace(bounds);
  const isStacked = detail !== '' && bounds.h >= TWO_LINE_MIN_HEIGHT_PX;
  const left = bounds.x + (bounds.w - contentPx) / 2;
  const y = bounds.y + bounds.h / 2;
  const nameY = isStacked ? y - 2 : y + face.size * 0.35;
  const fill = isUnreachable ? colors.failText : colors.text;
  const nameW = pen.text('writer-name', name, left, nameY, { face, fill });
  const [detailX, detailY] = isStacked ? [left, y + 14] : [left + nameW + 6, nameY];
  const detailFill = isUnreachable ? fill : isWriter ? colors.ackText : colors.muted;
  pen.text('writer-detail', detail, detailX, detailY, { face: DETAIL_FACE, fill: detailFill });
  drawIcon(
    pen,
    'power',
    left + contentPx - ICON_PX / 2,
    y,
    ICON_PX,
    isUnreachable ? fill : colors.faint,
  );
}
