import type { KeyEventKind } from '../../sim/aurora/narration/key-events.ts';
import type { NarrationGlyph, NarrationLine } from '../../sim/aurora/narration/narration-line.ts';
import type { InstancePlacement } from '../../sim/aurora/volume/topology.ts';
import { zoneOfInstance } from '../../sim/aurora/volume/topology.ts';
import { unreachable } from '../../sim/engine/assert.ts';
import { toHalfWidth } from '../../text/half-width.ts';
import type { EntityRef, EventFilter, FilterChip } from '../store/app-store.ts';

/** The UI state that the "selection" and "transaction" filter chips match against. */
export interface EventFilterContext {
  readonly selection: EntityRef | null;
  readonly followedTxn: number | null;
  /** The settings that place the run's instances in zones. */
  readonly placement?: InstancePlacement;
}

const LEVEL_RANKS = { beat: 0, event: 1, trace: 2 } as const;
const FAILURE_KINDS: readonly (KeyEventKind | NarrationGlyph)[] = [
  ...(['fail', 'lost', 'stalled', 'gap-found'] as const),
  ...(['refused', 'fenced', 'block-bad', 'throttled', 'quorum'] as const),
];
/**
 * The key events matched by the "changes" chip: writer changes, membership changes, growth, block
 * repair, and restores.
 */
const CLUSTER_CHANGE_KINDS: readonly KeyEventKind[] = [
  ...(['epoch', 'recovery', 'truncated', 'fenced', 'failover'] as const),
  ...(['membership', 'growth', 'block-bad', 'block-repaired', 'restore'] as const),
];
const READ_GLYPHS: readonly NarrationGlyph[] = ['page', 'page-request'];

export function refersToEntity(
  { refs }: NarrationLine,
  { kind, id }: EntityRef,
  placement: InstancePlacement = {},
): boolean {
  switch (kind) {
    case 'node':
      return refs.hosts.includes(id);
    case 'instance':
      return refs.instances.includes(id);
    case 'segment':
      return refs.segments.some((segment) => segment === id);
    case 'group':
      return refs.groups.includes(Number(id));
    case 'record':
      return refs.lsns.some(({ first, last }) => first <= Number(id) && Number(id) <= last);
    case 'transaction':
      return refs.txns.includes(Number(id));
    case 'page':
      return refs.pages.includes(Number(id));
    case 'zone':
      return (
        refs.hosts.some((host) => host.startsWith(id)) ||
        refs.instances.some((instance) => zoneOfInstance(instance, placement) === id)
      );
    case 'client':
    case 'service':
      return refs.actors?.includes(id) ?? false;
    default:
      return unreachable(kind);
  }
}

function matchesChip(line: NarrationLine, chip: FilterChip, context: EventFilterContext): boolean {
  switch (chip) {
    case 'selection':
      return (
        context.selection === null || refersToEntity(line, context.selection, context.placement)
      );
    case 'transaction':
      return context.followedTxn === null || line.refs.txns.includes(context.followedTxn);
    case 'failures':
      return (
        FAILURE_KINDS.includes(line.glyph) ||
        (line.beat !== null && FAILURE_KINDS.includes(line.beat))
      );
    case 'changes':
      return line.beat !== null && CLUSTER_CHANGE_KINDS.includes(line.beat);
    case 'reads':
      return READ_GLYPHS.includes(line.glyph);
    default:
      return unreachable(chip);
  }
}

/** True if the filter has no text and no chips, so it restricts only the level. */
export const isEmptyFilter = ({ text, chips }: EventFilter): boolean =>
  text.trim() === '' && chips.length === 0;

export const searchTextOf = ({ text }: EventFilter): string =>
  toHalfWidth(text).trim().toLowerCase();

export function createFilterPredicate(
  filter: EventFilter,
  context: EventFilterContext,
): (line: NarrationLine) => boolean {
  const text = searchTextOf(filter);
  // The sentences say “group” and “copy” for the papers' terms.
  const plain = text
    .replace(/\bpg ?(?=\d)/, 'group ')
    .replace(/\bpg\b/, 'group')
    .replace('segments', 'copies');
  const spellings = [text, ...['copy', 'copies'].map((word) => plain.replace('segment', word))];
  const maxRank = LEVEL_RANKS[filter.level];
  return (line) =>
    LEVEL_RANKS[line.level] <= maxRank &&
    (text === '' || spellings.some((each) => line.sentence.toLowerCase().includes(each))) &&
    filter.chips.every((chip) => matchesChip(line, chip, context));
}
