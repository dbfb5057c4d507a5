import {
  ArrowRightLeft,
  Ban,
  Check,
  CirclePlus,
  Clock,
  Gauge,
  HardDrive,
  HeartPulse,
  History,
  LifeBuoy,
  type LucideIcon,
  Power,
  Replace,
  Scissors,
  Settings2,
  SquareTerminal,
  Stamp,
  Trash2,
  TriangleAlert,
  Wrench,
} from 'lucide-react';
import { memo } from 'react';
import type { ColorName } from '../../../graphics/scene/theme/tokens.ts';
import { GLYPH_STROKE_PX, GLYPHS, type Glyph } from './glyphs.ts';

const ICONS: Readonly<Record<string, readonly [icon: LucideIcon, color: ColorName]>> = {
  sql: [SquareTerminal, 'muted'],
  store: [HardDrive, 'muted'],
  commit: [Check, 'ackText'],
  wait: [Clock, 'warnText'],
  collect: [Trash2, 'muted'],
  node: [Power, 'failText'],
  heal: [HeartPulse, 'ackText'],
  setting: [Settings2, 'muted'],
};

/** Icons for specific kinds of key event. They take precedence over the event's usual glyph. */
const KEY_EVENT_ICONS: Readonly<Record<string, readonly [icon: LucideIcon, color: ColorName]>> = {
  epoch: [Stamp, 'muted'],
  recovery: [LifeBuoy, 'warnText'],
  truncated: [Scissors, 'failText'],
  fenced: [Ban, 'failText'],
  refused: [Ban, 'failText'],
  failover: [ArrowRightLeft, 'warnText'],
  membership: [Replace, 'warnText'],
  quorum: [TriangleAlert, 'warnText'],
  growth: [CirclePlus, 'muted'],
  'block-bad': [TriangleAlert, 'failText'],
  'block-repaired': [Wrench, 'ackText'],
  throttled: [Gauge, 'warnText'],
  restore: [History, 'muted'],
};

const SHAPES: Readonly<Record<string, Glyph>> = GLYPHS;

const cssColor = (name: ColorName): string =>
  `var(--${name.replace(/[A-Z]/, '-$&').toLowerCase()})`;

function Shape({ d, stroke, width = GLYPH_STROKE_PX, dash, fill, fillOpacity }: Glyph) {
  const colors = { stroke: cssColor(stroke), fill: fill && cssColor(fill), fillOpacity };
  const dashes = dash && ({ strokeDasharray: dash.join(), strokeLinecap: 'butt' } as const);
  return (
    <svg className="icon" viewBox="0 0 16 16" aria-hidden="true">
      <path d={d} strokeWidth={width} style={colors} {...dashes} />
    </svg>
  );
}

/**
 * The icon before an event's text. Uses the diagram's glyph for the event if there is one, and
 * otherwise a generic icon.
 */
export const EventGlyph = memo(function EventGlyph(props: { name: string; beat?: string | null }) {
  const { name, beat } = props;
  const keyEventIcon = beat ? KEY_EVENT_ICONS[beat] : undefined;
  const shape = SHAPES[name];
  if (!keyEventIcon && shape) return <Shape {...shape} />;
  const [Icon, color] = keyEventIcon ?? ICONS[name] ?? [Settings2, 'muted'];
  return <Icon className="icon" style={{ color: cssColor(color) }} aria-hidden="true" />;
});
