import { formatNumber } from '../../../text/format.ts';
import { formatDuration } from '../../../text/time.ts';
import type { NotePattern } from '../conditions/condition.ts';
import {
  getNoteField,
  matchesFor,
  noteFieldQuantile,
  type PatternMatches,
  type PatternWatch,
} from '../conditions/watch.ts';
import type { ChapterStep, TextPlaceholder } from './step.ts';

/** Returns the note patterns that must be watched to fill in a step's placeholders. */
export const placeholderPatterns = ({ placeholders = {} }: ChapterStep): readonly NotePattern[] =>
  Object.values(placeholders).flatMap((placeholder) =>
    'from' in placeholder ? [placeholder.from, placeholder.to] : [placeholder.of],
  );

/**
 * Returns the text for each `{name}` placeholder of a step. Placeholders that the run has no value
 * for yet are omitted.
 */
export function resolvePlaceholders(
  { placeholders = {} }: ChapterStep,
  watch: PatternWatch,
): ReadonlyMap<string, string> {
  const values = new Map<string, string>();
  for (const [name, placeholder] of Object.entries(placeholders)) {
    const text = placeholderText(placeholder, watch);
    if (text !== null) values.set(name, text);
  }
  return values;
}

/** A `name`, such as an LSN, has no thousands separators. */
const NUMBER_FORMATS = { duration: formatDuration, number: formatNumber, name: String };

const timeBetween = (from?: PatternMatches, to?: PatternMatches): string | null =>
  from?.first && to?.last ? formatDuration(to.lastUs - from.firstUs) : null;

function placeholderText(placeholder: TextPlaceholder, watch: PatternWatch): string | null {
  if ('from' in placeholder)
    return timeBetween(matchesFor(watch, placeholder.from), matchesFor(watch, placeholder.to));
  const matches = matchesFor(watch, placeholder.of);
  if (!matches) return null;
  if ('count' in placeholder) return formatNumber(matches.count);
  if ('rank' in placeholder) {
    const value = noteFieldQuantile(matches, placeholder.field, placeholder.rank);
    return value === undefined ? null : formatDuration(value);
  }
  const note = placeholder.which === 'first' ? matches.first : matches.last;
  const value = note && getNoteField(note, placeholder.field);
  if (typeof value === 'number') return NUMBER_FORMATS[placeholder.as](value);
  return typeof value === 'string' ? value : null;
}
