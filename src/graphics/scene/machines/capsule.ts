import type { InstanceView } from '../../../sim/aurora/view/view.ts';
import type { RecoveryPhase } from '../../../sim/aurora/volume/view-change.ts';
import { isDownOrDestroyed, isUp, nodeStatus } from '../../../status/components/machines.ts';
import { formatCount } from '../../../text/format.ts';
import { durationText } from '../drawing/amount-words.ts';
import { center, clamp, rect, right } from '../drawing/geometry.ts';
import { drawIcon, type IconName } from '../drawing/icons.ts';
import type { DisplayOptions } from '../drawing/look.ts';
import type { Pen } from '../drawing/pen.ts';
import type { ClusterLayout, InstancePlace, StackPlace } from '../layout/layout-types.ts';
import { faces, sized } from '../theme/fonts.ts';
import { drawInstance } from '../world/instance.ts';
import { drawAwaited } from './power.ts';

const RECOVERY: Readonly<Record<RecoveryPhase, string>> = {
  claiming: 'raising the epoch',
  polling: 'finding the VCL',
  truncating: 'truncating the log',
  completing: 'filling gaps',
  opening: 'opening the volume',
};

/** What is told of an instance beside its name. */
interface Line {
  readonly icon: IconName | null;
  /** Longest first. */
  readonly variants: readonly string[];
  readonly tone: 'quiet' | 'warn' | 'fail';
}

/** A read view that is so many records behind is no statement that is about to end. */
const LONG_VIEW = 100;

/** How far a replica is behind; a phone has no room for what is as it should be. */
function lagOf({ lagUs, readPoint, oldestReadView }: InstanceView, narrow: boolean): Line | null {
  if (readPoint - oldestReadView > LONG_VIEW)
    return {
      icon: null,
      variants: [`snapshot at ${oldestReadView}`, `at ${oldestReadView}`],
      tone: 'warn',
    };
  if (narrow || lagUs <= 0) return null;
  const lag = lagUs < 1_000_000 ? `${(lagUs / 1_000).toFixed(1)} ms` : durationText(lagUs);
  return { icon: null, variants: [`lag ${lag}`, lag], tone: 'quiet' };
}

/** Whoever took over says so; the first writer is called that. */
function atRest(instance: InstanceView, narrow: boolean): Line | null {
  if (instance.role === 'replica') return lagOf(instance, narrow);
  return instance.id === 'W' ? null : { icon: null, variants: ['writer'], tone: 'quiet' };
}

/** What is wrong with an instance or going on with it, the gravest first, else how far it is behind. */
function lineOf(instance: InstanceView, narrow: boolean): Line | null {
  const { refusedBy, epoch, recovery, stalled, undoLeft } = instance;
  const status = nodeStatus(instance);
  // Without power is what it looks like.
  if (status.name === 'down') return null;
  if (status.icon) {
    const { icon, label, tone } = status;
    const more = [
      ...(refusedBy === null ? [] : [`${label}: epoch ${epoch} is stale`]),
      ...(recovery ? [`${label}: ${RECOVERY[recovery.phase]}`, RECOVERY[recovery.phase]] : []),
    ];
    return { icon, variants: [...more, label], tone: tone === 'fail' ? 'fail' : 'warn' };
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
  return isUp(instance) ? atRest(instance, narrow) : null;
}

const SIGN_PX = 14;

function drawLine(pen: Pen, line: Line, place: InstancePlace, layout: ClusterLayout): void {
  const { colors } = pen;
  const { icon, variants, tone } = line;
  const { client, narrow, zones } = layout;
  const face = narrow ? 'dense' : 'client';
  const fill = { quiet: colors.muted, warn: colors.warnText, fail: colors.failText }[tone];
  const { x, w, y, h } = place.statusBox;
  const zone = zones.find(({ az }) => az === place.az);
  const availablePx = place.leads && zone ? right(zone.band) - client.x - client.r - 12 : w;
  const aside = icon ? SIGN_PX + 4 : 0;
  const fits =
    variants.find((each) => pen.measure(each, faces[face].font) + aside <= availablePx) ?? '';
  const took = pen.measure(fits, faces[face].font) + aside;
  const left = place.leads ? client.x + client.r + 9 : x + (w - took) / 2;
  const baseline = place.leads ? client.y + 5 : y + h;
  if (icon) drawIcon(pen, icon, left + SIGN_PX / 2, baseline - 5, SIGN_PX, fill);
  pen.text('state', fits, left + aside, baseline, { face, fill });
}

/** What a stranger calls an instance: the one that writes, until another does. */
const nameOf = ({ id, role }: InstanceView): string =>
  id === 'W' && role === 'writer' ? 'Writer' : id;

/** Its name as large as the capsule allows, or its id where that is still too much. */
function lettering(pen: Pen, { rect: box, power }: InstancePlace, instance: InstanceView) {
  const name = nameOf(instance);
  const preferredPx = clamp(Math.round(box.h * 0.43), MIN_FONT_PX, 20);
  const availablePx = box.w - (power ? 40 : 14);
  const share = availablePx / pen.measure(name, sized('ui', preferredPx, 650).font);
  const letterPx = Math.floor(preferredPx * Math.min(1, share));
  return letterPx < MIN_FONT_PX ? { name: instance.id, letterPx: preferredPx } : { name, letterPx };
}

const MIN_FONT_PX = 13;

/** An instance: heavy whoever leads, three quarters closed while it opens the volume, hatched without power. */
export function drawCapsule(
  pen: Pen,
  place: InstancePlace,
  instance: InstanceView,
  layout: ClusterLayout,
  options: DisplayOptions,
): void {
  pen.for(place.id, 1, () => {
    const { rect: box, power, leads } = place;
    const dead = isDownOrDestroyed(instance);
    const { name, letterPx } = lettering(pen, place, instance);
    drawInstance(pen, box, {
      name,
      writes: leads,
      dead,
      opens: instance.state === 'recovering',
      power: power !== null,
      letterPx,
      strung: false,
    });
    const sign = { x: right(box) - box.h / 2, y: center(box).y };
    if (power && options.awaited === place.id) drawAwaited(pen, sign, 17);
    const line = lineOf(instance, layout.narrow);
    if (line) drawLine(pen, line, place, layout);
  });
}

/** Instances that found no room, as a pile with their number. */
export function drawStack(pen: Pen, { az, rect: box, hidden }: StackPlace): void {
  const { colors } = pen;
  pen.for(`more:${az}`, 1, () => {
    for (const off of [5, 0]) {
      const one = rect(box.x + off, box.y, box.w - 5, box.h);
      pen.rect(`capsule-${off}`, 'frame', one, box.h / 2, {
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
