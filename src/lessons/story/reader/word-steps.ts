/** The reader writes the word while the replica is slow, and reads it there before and after it catches up. */

import { hasCommitted } from '../../../analysis/requests/write/write-outcome.ts';
import { PUBLISHED_REPLICA_LAG_TEXT } from '../../../scenario/published.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { isConsoleSession } from '../../../sim/database/statements/connections.ts';
import type { ActionLine } from '../../../text/caption.ts';
import { formatMillis } from '../../../text/time.ts';
import { quoteWord } from '../../../text/word.ts';
import { writeWordAct } from '../../captions/stepper/word-acts.ts';
import { isCrashAct, pastInterventions } from '../../kit/observations.ts';
import type {
  CaptionText,
  PauseCondition,
  QuestionAction,
  QuestionCaption,
  QuestionMoment,
} from '../../kit/question.ts';
import {
  findWordRead,
  findWordWrite,
  isReadUnderWay,
  readWordAct,
  sentUs,
  untilResult,
  valueRead,
} from '../word-requests.ts';
import { isOrderAct, ORDER_ID, wordAt } from '../word-run.ts';
import { type ReplicaLagHistory, replicaLagUs } from './lag-history.ts';

const UNTIL_WRITTEN = untilResult(1_000);
/** A cache hit on a replica at full speed takes half a millisecond. */
const QUICK_READ_RATE_US = 250;

/** Also pauses at a refusal, which the client does not retry on a replica. */
export const UNTIL_READ: PauseCondition = {
  ...untilResult(2_000),
  matches: ({ envelope }) =>
    envelope.type === 'REPLY' && isConsoleSession(envelope.message.session ?? 0),
};

/** True if the replica runs at full speed, and no kill can have emptied its cache. */
const readsQuickly = (moment: QuestionMoment, id: string): boolean =>
  !moment.inspect(({ network }) => network.slow.includes(id)) &&
  !pastInterventions(moment).some(({ act }) => isCrashAct(act));

const writeLine = (id: string, word: string): ActionLine => ({
  id: 'reader.writing',
  headline: `You write ${quoteWord(word)} while ${id} lags.`,
  claim: { replica: id, canWrite: true },
  subject: { parts: ['client', 'page:W', `machine:${id}`, 'messages:stream'] },
});

export const readLine = (id: string): ActionLine => ({
  id: 'reader.reading',
  headline: `What does ${id} return now?`,
  claim: { notDown: [id] },
  subject: { parts: ['client', `machine:${id}`] },
});

const readAction = (moment: QuestionMoment, id: string): QuestionAction => ({
  label: `Read it on ${id}`,
  line: readLine(id),
  acts: [readWordAct(id)],
  until: readsQuickly(moment, id) ? { ...UNTIL_READ, rateUs: QUICK_READ_RATE_US } : UNTIL_READ,
});

const onSelect = (action: QuestionAction) => (act: Act) =>
  isOrderAct(act, 'select') ? action : undefined;

/** Returns the reader's SELECT, unless another act has followed it. */
export const latestRead = (moment: QuestionMoment) =>
  pastInterventions(moment).at(-1)?.act.op === 'sql' ? findWordRead(moment) : null;

export const wasRefused = (moment: QuestionMoment): boolean =>
  latestRead(moment)?.reply?.refused === 'not-serving';

const freshText = (id: string, value: string, lag: string): CaptionText => ({
  id: 'reader.fresh',
  step: 'Read again',
  claim: { valueRead: value, replica: id },
  headline: `Now ${id} returns ${quoteWord(value)}.`,
  detail: `“No lag” is a common claim. Lag is small, but never zero: ${lag} here (simulated). Only the writer is sure to have your write.`,
  more: [
    'Shared storage spares a replica from copying data. But the pages in its memory are current only once the writer’s redo has reached it.',
    `AWS measured a replica lag of ${PUBLISHED_REPLICA_LAG_TEXT} on real clusters under load (SIGMOD 2017, Table 4).`,
  ],
  subject: {
    parts: [`page:${id}`, 'client'],
    label: `${id}’s page: new value`,
    phrase: quoteWord(value),
  },
});

/** The replica may apply the write while its reply is on the way. `isBehind` is then false. */
const staleText = (id: string, value: string, lag: string, isBehind: boolean): CaptionText => ({
  id: 'reader.stale',
  step: 'Read',
  claim: { valueRead: value, replica: id },
  headline: `${id} ${isBehind ? 'still returns' : 'returned'} the old value, ${quoteWord(value)}.`,
  detail: isBehind
    ? `It is ${lag} behind (simulated), and has not applied your write. This is replica lag.`
    : 'It applied your write only after the query ran. This delay is replica lag.',
  subject: {
    parts: isBehind ? [`machine:${id}`, 'client', 'messages:stream'] : ['client'],
    label: isBehind ? `old value: ${lag} behind` : 'your result: already old',
    phrase: 'the old value',
  },
});

/** A replica reattaches after it has lost redo. Up to engine 9, a slowdown was enough. */
const refusedText = (id: string): CaptionText => ({
  id: 'reader.refused',
  claim: { notDown: [id] },
  headline: `${id} refused this query.`,
  detail: 'It was reattaching to the writer’s redo stream when the query arrived. Try again.',
  subject: {
    parts: [`machine:${id}`, 'client'],
    label: 'replica: was reattaching',
    phrase: 'refused',
  },
});

const committedText = (id: string, word: string): CaptionText => ({
  id: 'reader.committed',
  step: 'Write',
  claim: { replica: id, showsText: ['committed'] },
  headline: `${quoteWord(word)} commits without waiting for ${id}.`,
  detail: `What does ${id} return now? Press “You” in the picture to ask.`,
  subject: {
    parts: [`machine:${id}`, 'page:W', 'client', 'messages:stream'],
    label: 'slow replica: no new value yet',
    phrase: 'commits without waiting',
  },
});

/** Redo that was sent during the slowdown can outlast several quick reads. */
const waitOrRead = (speed: QuestionCaption, isBehind: boolean, read: QuestionAction) =>
  (isBehind && speed.id === 'reader.catching-up' && speed.action) || read;

/** Returns null if the write has failed, because no read would then return the word. */
function writtenCaption(
  moment: QuestionMoment,
  history: ReplicaLagHistory,
  speed: QuestionCaption,
): QuestionCaption | null {
  const { id, readPoint } = history.replica;
  const [word, read] = [wordAt(moment), readAction(moment, id)];
  const otherActions = [{ ...read, label: 'Read again' }];
  const lag = formatMillis(replicaLagUs(history, moment.view.timeUs), 1);
  const value = latestRead(moment) && valueRead(moment);
  if (value === word)
    return {
      ...freshText(id, value, lag),
      otherActions,
      actionFor: onSelect(read),
      isAnswered: true,
    };
  const write = findWordWrite(moment);
  if (!write || (write.reply && !hasCommitted(write))) return null;
  const isBehind = readPoint < (write.commitLsn ?? Infinity);
  const catchUp = speed.id === 'reader.lagging' && speed.action;
  const action = waitOrRead(speed, isBehind, read);
  const controls = catchUp ? { action: { ...catchUp, continues: true }, otherActions } : { action };
  if (value) return { ...staleText(id, value, lag, isBehind), ...controls };
  if (wasRefused(moment)) return { ...refusedText(id), ...controls };
  const isUnread = write.reply && isBehind && sentUs(moment, 'select') === undefined;
  return isUnread ? { ...committedText(id, word), action: read } : { ...speed, action };
}

/** Adds the word's steps to `speed`, the caption about the replica's speed. */
export function withWordSteps(
  moment: QuestionMoment,
  history: ReplicaLagHistory,
  speed: QuestionCaption,
  slowDown: QuestionAction,
): QuestionCaption | null {
  const { id } = history.replica;
  const writing = { line: writeLine(id, wordAt(moment)), until: UNTIL_WRITTEN };
  if (isReadUnderWay(moment))
    return {
      ...speed,
      action: { label: 'Continue', line: readLine(id), until: UNTIL_READ },
    };
  const writtenUs = sentUs(moment, 'update');
  if (writtenUs !== undefined) {
    const isUnderWay =
      !findWordWrite(moment)?.reply && moment.view.timeUs < writtenUs + UNTIL_WRITTEN.timeoutUs;
    return isUnderWay && sentUs(moment, 'select') === undefined
      ? { ...speed, action: { label: 'Continue', ...writing } }
      : writtenCaption(moment, history, speed);
  }
  if (speed.id !== 'reader.lagging') return { ...speed, action: { ...slowDown, continues: true } };
  const acts = [writeWordAct(ORDER_ID, wordAt(moment), 'W')];
  return { ...speed, action: { label: 'Update your row', acts, ...writing } };
}
