import { formatList } from '../../../../text/format.ts';
import { mysqlErrorMessage } from '../../application/mysql-messages.ts';
import type { NoteOf } from '../../notes/notes.ts';
import type { ApplicationNote, CloseReason } from '../../notes/notes-application.ts';
import { appendTruncated } from '../format.ts';
import type { NoteDescription, NoteNarrators } from '../narration-line.ts';
import { PUBLISHED_RULES } from '../rules.ts';

const CLOSE_EXPLANATIONS: Readonly<Record<CloseReason, string>> = {
  broken: 'The instance restarted or reset the connection.',
  'timed-out': 'The instance did not reply in time, so the statement’s outcome is unknown.',
  'read-only': 'A write failed with error 1290, so the connection leads to a reader.',
  expired: 'The connection has reached the pool’s maximum lifetime.',
  replaced: 'The driver found that the instance is no longer the writer.',
};

const failureCause = (error: number | null): string =>
  error === null
    ? 'No connection in the pool became free in time.'
    : `Error ${error}: ${mysqlErrorMessage(error)}.`;

function describeRequest({
  request,
  state,
  error,
  instance,
}: NoteOf<'request'>): Omit<NoteDescription, 'rule' | 'refs'> {
  switch (state) {
    case 'started':
      return {
        glyph: 'sql',
        minor: true,
        sentence: `Application starts request ${request}`,
        why: 'The request needs a free connection from the pool.',
      };
    case 'succeeded':
      return {
        glyph: 'commit',
        minor: true,
        sentence: `Application completes request ${request}`,
        why: `${instance} replied to its last statement.`,
      };
    case 'stale':
      return {
        glyph: 'fail',
        sentence: `Application request ${request} does not see its own write`,
        why: `The write committed, but ${instance} had not applied it yet or another write had replaced it.`,
      };
    case 'retrying':
      return {
        glyph: 'wait',
        sentence: `Application will retry request ${request}`,
        why: failureCause(error),
      };
    case 'failed':
      return {
        glyph: 'fail',
        sentence: `Application request ${request} fails`,
        why: failureCause(error),
      };
  }
}

export const APPLICATION_NARRATORS: NoteNarrators<ApplicationNote['type']> = {
  request: (note) => ({ ...describeRequest(note), rule: PUBLISHED_RULES.connectionPool }),
  connection: ({ endpoint, instance, state }) => ({
    glyph: state === 'opened' ? 'heal' : state === 'expired' ? 'setting' : 'fail',
    sentence: `Application ${state === 'opened' ? 'opens' : 'closes'} a connection to ${instance}`,
    why:
      state === 'opened'
        ? `The ${endpoint} endpoint led to ${instance}, and the connection stays there until it closes.`
        : CLOSE_EXPLANATIONS[state],
    rule: PUBLISHED_RULES.connectionPool,
  }),
  dns: ({ endpoint, instances }) => ({
    glyph: 'setting',
    sentence: appendTruncated(`DNS points the ${endpoint} endpoint to `, formatList(instances)),
    why: 'Open connections do not move, and caches keep the old address until it expires.',
    rule: PUBLISHED_RULES.endpoints,
    refs: { instances },
  }),
};
