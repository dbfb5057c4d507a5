import { formatDuration } from '../../../../text/time.ts';
import type { ForwardingNote } from '../../notes/notes-forwarding.ts';
import type { NoteNarrators } from '../narration-line.ts';
import { PUBLISHED_RULES } from '../rules.ts';
import { sessionDisplayName } from './sql.ts';

export const FORWARDING_NARRATORS: NoteNarrators<ForwardingNote['type']> = {
  forwarded: ({ replica, session, writer }, { nameOf }) => ({
    glyph: 'sql',
    sentence: `${replica} forwards a statement from ${sessionDisplayName(session)} to ${nameOf(writer)}`,
    why: 'Only the writer can lock rows and generate redo records.',
    rule: PUBLISHED_RULES.forwarding,
    refs: { instances: [replica, writer] },
  }),
  'forward-answered': ({ replica, session, waitedUs }) => ({
    glyph: 'sql',
    sentence: `${replica} receives the writer’s reply for ${sessionDisplayName(session)} after ${formatDuration(waitedUs)}`,
    why: 'The change itself arrives in the redo stream, and becomes visible once it is durable.',
    rule: PUBLISHED_RULES.forwarding,
  }),
  'forward-cancelled': ({ replica, session, cause }, { nameOf, reporter }) => ({
    glyph: 'undo',
    sentence: `${nameOf(reporter)} rolls back what ${replica} forwarded for ${sessionDisplayName(session)}: ${cause === 'idle' ? 'idle timeout' : 'abandoned'}`,
    why: 'Otherwise the transaction would hold its row locks indefinitely.',
    rule: PUBLISHED_RULES.forwarding,
    refs: { instances: [reporter, replica] },
  }),
  'read-held': ({ replica, session, vdl, needs }) => ({
    glyph: 'wait',
    sentence: `${replica} delays a read by ${sessionDisplayName(session)} ${needs === null ? 'to ask the writer for its latest commit' : `until it reaches LSN ${needs}`}`,
    why: `The replica has applied redo only up to LSN ${vdl}.`,
    rule: PUBLISHED_RULES.readConsistency,
  }),
  'read-admitted': ({ replica, session, level, vdl, written, waitedUs }) => ({
    glyph: 'sql',
    sentence: `${replica} lets ${sessionDisplayName(session)} read ${waitedUs > 0 ? `after ${formatDuration(waitedUs)}` : 'immediately'}${written > vdl ? ', before that session’s write is visible' : ''}`,
    why: `The replica has reached LSN ${vdl}, which is enough for ${level} consistency.`,
    rule: PUBLISHED_RULES.readConsistency,
  }),
};
