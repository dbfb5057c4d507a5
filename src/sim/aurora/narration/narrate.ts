import type { AuroraEvent } from '../aurora-event.ts';
import type { AuroraNote, NoteType } from '../notes/notes.ts';
import { actorDisplayName } from './actor-name.ts';
import { FAULT_NARRATORS } from './faults.ts';
import { FORWARDING_NARRATORS } from './forwarding.ts';
import { GROWTH_NARRATORS } from './growth.ts';
import { keyEventKindOfNote, narrationLevelOfNote } from './key-events.ts';
import { MAINTENANCE_NARRATORS } from './maintenance.ts';
import { MEMBERSHIP_NARRATORS } from './membership.ts';
import { narrateMessage } from './messages.ts';
import type {
  NarrationContext,
  NarrationLine,
  NarrationLookups,
  NoteDescription,
  NoteMap,
  NoteNarrators,
} from './narration-line.ts';
import { PAGE_NARRATORS } from './pages.ts';
import { RECOVERY_NARRATORS } from './recovery.ts';
import { expandNarrationRefs } from './refs.ts';
import { REPLICA_NARRATORS } from './replicas.ts';
import { SQL_NARRATORS } from './sql.ts';
import { STORAGE_NARRATORS } from './storage.ts';
import { WRITE_PATH_NARRATORS } from './write-path.ts';

/** One teller for every type of note: leaving one out does not compile. */
const NARRATORS: NoteNarrators<NoteType> = {
  ...SQL_NARRATORS,
  ...WRITE_PATH_NARRATORS,
  ...STORAGE_NARRATORS,
  ...PAGE_NARRATORS,
  ...REPLICA_NARRATORS,
  ...FORWARDING_NARRATORS,
  ...FAULT_NARRATORS,
  ...RECOVERY_NARRATORS,
  ...MAINTENANCE_NARRATORS,
  ...GROWTH_NARRATORS,
  ...MEMBERSHIP_NARRATORS,
};

const describeNote = <T extends NoteType>(
  type: T,
  note: NoteMap[T],
  context: NarrationContext,
): NoteDescription => NARRATORS[type](note, context);

/**
 * The story of one event, in order: what became of the message if that needs saying, then each fact
 * that the rules reported. Never empty: an event with nothing to report is told at level 'trace'.
 */
export function narrateEvent(
  event: AuroraEvent,
  lookups: NarrationLookups,
): readonly NarrationLine[] {
  const message = narrateMessage(event, lookups);
  const { notes } = event;
  const context: NarrationContext = {
    ...lookups,
    notes,
    reporter: event.envelope.to,
    nameOf: (actor) => actorDisplayName(actor, lookups.writer),
  };
  const noteLines = notes.map((note) => narrateNote(note, context));
  return message === null ? noteLines : [message, ...noteLines];
}

function narrateNote(note: AuroraNote, context: NarrationContext): NarrationLine {
  const {
    rule,
    refs,
    minor = false,
    glyph,
    sentence,
    why,
  } = describeNote(note.type, note, context);
  return {
    beat: keyEventKindOfNote(note.type),
    level: narrationLevelOfNote(note.type),
    minor,
    glyph,
    sentence,
    why,
    rule: rule.text,
    source: rule.source,
    refs: expandNarrationRefs(refs, context),
  };
}
