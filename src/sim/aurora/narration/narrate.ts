/**
 * Narration turns simulation events into the text shown in the event list. While handling an event,
 * an actor emits notes (structured log entries). `narrateEvent` maps each note to a
 * `NarrationLine`: what happened, why, and the general rule behind it, with a citation. The
 * narrators are in `topics/` (`write-path.ts`, `storage.ts`, `recovery.ts` and so on).
 * `rules.ts` holds the cited rules, `messages.ts` describes message delivery itself, and
 * `key-events.ts` selects the events that playback can stop at.
 */
import type { AuroraEvent } from '../aurora-event.ts';
import type { AuroraNote, NoteType } from '../notes/notes.ts';
import { actorDisplayName } from './actor-name.ts';
import { keyEventKindOfNote, narrationLevelOfNote } from './key-events.ts';
import { narrateMessage } from './messages.ts';
import type {
  NarrationContext,
  NarrationLine,
  NarrationLookups,
  NoteDescription,
  NoteMap,
  NoteNarrators,
} from './narration-line.ts';
import { expandNarrationRefs, refsOfNote } from './refs.ts';
import { APPLICATION_NARRATORS } from './topics/application.ts';
import { FAULT_NARRATORS } from './topics/faults.ts';
import { FORWARDING_NARRATORS } from './topics/forwarding.ts';
import { GROWTH_NARRATORS } from './topics/growth.ts';
import { MAINTENANCE_NARRATORS } from './topics/maintenance.ts';
import { MEMBERSHIP_NARRATORS } from './topics/membership.ts';
import { PAGE_NARRATORS } from './topics/pages.ts';
import { RECOVERY_NARRATORS } from './topics/recovery.ts';
import { REPLICA_NARRATORS } from './topics/replicas.ts';
import { SQL_NARRATORS } from './topics/sql.ts';
import { STORAGE_NARRATORS } from './topics/storage.ts';
import { WRITE_PATH_NARRATORS } from './topics/write-path.ts';

/** The narrator for every note type. A missing type is a compile error. */
const NARRATORS: NoteNarrators<NoteType> = {
  ...APPLICATION_NARRATORS,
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
 * Returns the narration lines for one event: first a line about the message's delivery, if needed,
 * then one line per note. The result is never empty, because an event with nothing to report gets a
 * line at level `'trace'`.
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
  const actors = [event.envelope.from, event.envelope.to];
  return (message === null ? noteLines : [message, ...noteLines]).map((line) => ({
    ...line,
    refs: { ...line.refs, actors },
  }));
}

function narrateNote(note: AuroraNote, context: NarrationContext): NarrationLine {
  const {
    rule,
    refs = refsOfNote(note),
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
