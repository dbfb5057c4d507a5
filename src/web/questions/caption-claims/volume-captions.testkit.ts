/** The claims of questions 8 and 9 about where redo goes, checked against the messages that were sent. */
import type { QuestionMoment } from '../../../lessons/questions/question.ts';
import {
  type CaptionClaim,
  isClientWaiting,
  isNodeDown,
  notesNewestFirst,
  parseCount,
} from './run-facts.testkit.ts';

/** Returns the groups to which the writer sent a record of the latest write. */
function writtenGroups(m: QuestionMoment): readonly number[] {
  const lsns = m.write?.records ?? [];
  const groups = notesNewestFirst(m).flatMap((note) =>
    note.type === 'mtr-closed'
      ? note.records.filter(({ lsn }) => lsns.includes(lsn)).map(({ group }) => group)
      : [],
  );
  return [...new Set(groups)];
}

const countRecipients = (m: QuestionMoment): number =>
  new Set(
    writtenGroups(m).flatMap((id) => m.view.groups[id]?.segments.map(({ host }) => host) ?? []),
  ).size;

const damagedGroups = (m: QuestionMoment): readonly number[] =>
  m.view.groups
    .filter(({ segments }) => segments.some(({ host }) => isNodeDown(m, host)))
    .map(({ id }) => id);

export const VOLUME_CAPTION_CLAIMS: readonly CaptionClaim[] = [
  [/^The writer updates an old row\.$/, (m) => isClientWaiting(m)],
  [
    /^The (?:update’s redo|write to \w+) goes to PG\s(\d+)/,
    (m, [, id]) => writtenGroups(m).includes(parseCount(id)),
  ],
  [/^The write to \w+ goes to the same segments\.$/, (m) => writtenGroups(m).length === 1],
  [
    /row’s redo goes to (?:another )?(\w+) (?:of the 12 storage )?nodes\.$/,
    (m, [, n]) => countRecipients(m) === parseCount(n),
  ],
  [
    /down\. That affects only (.+)\.$/,
    (m, [, list = '']) => damagedGroups(m).join() === list.match(/\d+/g)?.join(),
  ],
  [/down\. That affects every group\.$/, (m) => damagedGroups(m).length === m.view.groups.length],
  [
    /^Several databases share the same segments\.$/,
    (m) => m.run.scenario.config.volume.databases.length > 1,
  ],
  [/^The last insert did not commit\.$/, (m) => !isClientWaiting(m)],
];
