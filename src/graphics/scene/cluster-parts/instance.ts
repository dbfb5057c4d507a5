import type { InstanceView } from '../../../sim/aurora/view/view.ts';
import type { RecoveryPhase } from '../../../sim/aurora/volume/control-views.ts';
import { isDownOrDestroyed, isUp, nodeStatus } from '../../../status/components/nodes.ts';
import { formatCount } from '../../../text/format.ts';
import type { DisplayOptions } from '../drawing/display-options.ts';
import { center, clamp, rect, right } from '../drawing/geometry.ts';
import { drawIcon, type IconName } from '../drawing/icons.ts';
import type { Pen } from '../drawing/pen.ts';
import { formatShortDuration } from '../drawing/quantity-text.ts';
import type { ClusterLayout, InstanceLayout, InstanceStackLayout } from '../layout/layout-types.ts';
import { drawInstance } from '../lesson-diagrams/instance.ts';
import { canvasFonts, createCanvasFont } from '../theme/fonts.ts';
import { drawPowerButtonHighlight } from './power.ts';

const RECOVERY_PHASE_LABELS: Readonly<Record<RecoveryPhase, string>> = {
  claiming: 'raising the epoch',
  polling: 'finding the VCL',
  truncating: 'truncating the log',
  completing: 'filling gaps',
  opening: 'opening the volume',
};

/** The status text shown next to an instance. */
interface StatusLine {
  readonly icon: IconName | null;
  /** Alternative wordings, longest first. The first that fits is drawn. */
  readonly variants: readonly string[];
  readonly tone: 'quiet' | 'warn' | 'fail';
}

/**
 * A read view more than this many LSNs behind the read point is a long-running snapshot, not a
 * statement that is about to finish.
 */
const OLD_READ_VIEW_LSNS = 100;

/**
 * Returns a warning if the replica holds an old snapshot, or else its lag. Narrow layouts omit the
 * lag to save space.
 */
function lagStatusLine(
  { lagUs, readPoint, oldestReadView }: InstanceView,
  narrow: boolean,
): StatusLine | null {
  if (readPoint - oldestReadView > OLD_READ_VIEW_LSNS)
    return {
      icon: null,
      variants: [`snapshot at ${oldestReadView}`, `at ${oldestReadView}`],
      tone: 'warn',
    };
  if (narrow || lagUs <= 0) return null;
  const lag = lagUs < 1_000_000 ? `${(lagUs / 1_000).toFixed(1)} ms` : formatShortDuration(lagUs);
  return { icon: null, variants: [`lag ${lag}`, lag], tone: 'quiet' };
}

/**
 * Returns the lag for a replica, or "writer" for a promoted replica. The original writer needs no
 * status line because it is already named "Writer".
 */
function healthyStatusLine(instance: InstanceView, narrow: boolean): StatusLine | null {
  if (instance.role === 'replica') return lagStatusLine(instance, narrow);
  return instance.id === 'W' ? null : { icon: null, variants: ['writer'], tone: 'quiet' };
}

/**
 * Returns the instance's most severe problem or ongoing activity, or else its healthy status line.
 */
function instanceStatusLine(instance: InstanceView, narrow: boolean): StatusLine | null {
  const { refusedBy, epoch, recovery, stalled, undoLeft } = instance;
  const status = nodeStatus(instance);
  // An instance that is down is drawn hatched, so it needs no status text.
  if (status.name === 'down') return null;
  if (status.icon) {
    const { icon, label, tone } = status;
    const detailed = [
      ...(refusedBy === null ? [] : [`${label}: epoch ${epoch} is stale`]),
      ...(recovery
        ? [
            `${label}: ${RECOVERY_PHASE_LABELS[recovery.phase]}`,
            RECOVERY_PHASE_LABELS[recovery.phase],
          ]
        : []),
    ];
    return { icon, variants: [...detailed, label], tone: tone === 'fail' ? 'fail' : 'warn' };
  }
  if (stalled !== null) return { icon: 'hourglass', variants: ['stalled'], tone: 'warn' };
  if (undoLeft > 0)
    return {
      icon: 'undo',
      variants: [
        `rolling back ${formatCount(undoLeft, 'transaction')}`,
        `${undoLeft} to roll back`,
      ],
      tone: 'warn',
    };
  return isUp(instance) ? healthyStatusLine(instance, narrow) : null;
}

const ICON_PX = 14;

function drawStatusLine(
  pen: Pen,
  line: StatusLine,
  place: InstanceLayout,
  layout: ClusterLayout,
): void {
  const { colors } = pen;
  const { icon, variants, tone } = line;
  const { client, narrow, zones } = layout;
  const face = narrow ? 'dense' : 'client';
  const fill = { quiet: colors.muted, warn: colors.warnText, fail: colors.failText }[tone];
  const { x, w, y, h } = place.statusBox;
  const zone = zones.find(({ az }) => az === place.az);
  const availablePx = place.isWriter && zone ? right(zone.band) - client.x - client.r - 12 : w;
  const iconWidth = icon ? ICON_PX + 4 : 0;
  const text =
    variants.find((each) => pen.measure(each, canvasFonts[face].font) + iconWidth <= availablePx) ??
    '';
  const width = pen.measure(text, canvasFonts[face].font) + iconWidth;
  const left = place.isWriter ? client.x + client.r + 9 : x + (w - width) / 2;
  const baseline = place.isWriter ? client.y + 5 : y + h;
  if (icon) drawIcon(pen, icon, left + ICON_PX / 2, baseline - 5, ICON_PX, fill);
  pen.text('state', text, left + iconWidth, baseline, { face, fill });
}

/**
 * Returns "Writer" for the original writer while it holds that role, and the instance ID otherwise.
 */
const displayName = ({ id, role }: InstanceView): string =>
  id === 'W' && role === 'writer' ? 'Writer' : id;

/**
 * Returns the display name and the largest font size at which it fits the instance's box. Falls
 * back to the ID if that size would be too small to read.
 */
function fitName(pen: Pen, { rect: box, powerButton }: InstanceLayout, instance: InstanceView) {
  const name = displayName(instance);
  const preferredPx = clamp(Math.round(box.h * 0.43), MIN_FONT_PX, 20);
  const availablePx = box.w - (powerButton ? 40 : 14);
  const scale = availablePx / pen.measure(name, createCanvasFont('ui', preferredPx, 650).font);
  const letterPx = Math.floor(preferredPx * Math.min(1, scale));
  return letterPx < MIN_FONT_PX ? { name: instance.id, letterPx: preferredPx } : { name, letterPx };
}

const MIN_FONT_PX = 13;

/**
 * Draws an instance and its status line. The outline is heavy for the writer and three-quarters
 * closed during recovery. An instance that is down is hatched.
 */
export function drawInstanceWithStatus(
  pen: Pen,
  place: InstanceLayout,
  instance: InstanceView,
  layout: ClusterLayout,
  options: DisplayOptions,
): void {
  pen.withOwner(place.id, 1, () => {
    const { rect: box, powerButton, isWriter } = place;
    const dead = isDownOrDestroyed(instance);
    const { name, letterPx: fontPx } = fitName(pen, place, instance);
    drawInstance(pen, box, {
      name,
      isWriter,
      dead,
      isRecovering: instance.state === 'recovering',
      showPower: powerButton !== null,
      fontPx,
      hasWires: false,
    });
    const powerCenter = { x: right(box) - box.h / 2, y: center(box).y };
    if (powerButton && options.awaited === place.id) drawPowerButtonHighlight(pen, powerCenter, 17);
    const line = instanceStatusLine(instance, layout.narrow);
    if (line) drawStatusLine(pen, line, place, layout);
  });
}

/** Draws the instances that do not fit as a stack labeled with their count. */
export function drawInstanceStack(pen: Pen, { az, rect: box, hidden }: InstanceStackLayout): void {
  const { colors } = pen;
  pen.withOwner(`more:${az}`, 1, () => {
    for (const offset of [5, 0]) {
      const card = rect(box.x + offset, box.y, box.w - 5, box.h);
      pen.rect(`capsule-${offset}`, 'frame', card, box.h / 2, {
        fill: colors.surface,
        stroke: colors.lineStrong,
        width: 1.25,
      });
    }
    pen.text('count', `+${hidden.length}`, box.x + (box.w - 5) / 2, center(box).y + 5, {
      face: 'client',
      fill: colors.muted,
      align: 'center',
    });
  });
}
