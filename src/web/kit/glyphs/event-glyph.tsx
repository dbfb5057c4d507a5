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
import styles from './glyph.module.css';
import { hasGlyphShape, SceneGlyph } from './glyph.tsx';

const ICONS: Readonly<Record<string, readonly [icon: LucideIcon, className: string]>> = {
  sql: [SquareTerminal, 'plain'],
  store: [HardDrive, 'plain'],
  commit: [Check, 'ack-icon'],
  wait: [Clock, 'warn-icon'],
  collect: [Trash2, 'plain'],
  node: [Power, 'fail-icon'],
  heal: [HeartPulse, 'ack-icon'],
  setting: [Settings2, 'plain'],
};

/** Icons for specific kinds of key event. They take precedence over the event's usual glyph. */
const KEY_EVENT_ICONS: Readonly<Record<string, readonly [icon: LucideIcon, className: string]>> = {
  epoch: [Stamp, 'plain'],
  recovery: [LifeBuoy, 'warn-icon'],
  truncated: [Scissors, 'fail-icon'],
  fenced: [Ban, 'fail-icon'],
  refused: [Ban, 'fail-icon'],
  failover: [ArrowRightLeft, 'warn-icon'],
  membership: [Replace, 'warn-icon'],
  quorum: [TriangleAlert, 'warn-icon'],
  growth: [CirclePlus, 'plain'],
  'block-bad': [TriangleAlert, 'fail-icon'],
  'block-repaired': [Wrench, 'ack-icon'],
  throttled: [Gauge, 'warn-icon'],
  restore: [History, 'plain'],
};

interface EventGlyphProps {
  readonly name: string;
  readonly beat?: string | null;
}

/**
 * The icon before an event's text. Uses the diagram's glyph for the event if there is one, and
 * otherwise a generic icon.
 */
export const EventGlyph = memo(function EventGlyph({ name, beat = null }: EventGlyphProps) {
  const keyEventIcon = beat === null ? undefined : KEY_EVENT_ICONS[beat];
  if (!keyEventIcon && hasGlyphShape(name)) return <SceneGlyph name={name} />;
  const [Icon, className] = keyEventIcon ?? ICONS[name] ?? [Settings2, 'plain'];
  return <Icon className={`${styles['glyph']} ${styles[className]}`} aria-hidden="true" />;
});
