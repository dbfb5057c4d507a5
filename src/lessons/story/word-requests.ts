/** Follows the reader's UPDATE and SELECT, which need not be the latest requests of a busy run. */
import {
  followRowRead,
  type RowRead,
  startRowRead,
  valueInReply,
} from '../../analysis/requests/row/row-read.ts';
import {
  followWrite,
  startWrite,
  type WriteLifecycle,
} from '../../analysis/requests/write/write-lifecycle.ts';
import { memoize } from '../../base/memoize.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import {
  FIRST_CONSOLE_SESSION,
  isConsoleSession,
} from '../../sim/database/statements/connections.ts';
import { type Micros, millis } from '../../sim/engine/time.ts';
import { readOrderAct } from '../captions/stepper/word-acts.ts';
import { pastInterventions } from '../kit/observations.ts';
import type { PauseCondition, QuestionMoment } from '../kit/question.ts';
import { isOrderAct, ORDER_ID } from './word-run.ts';

/** A run that was left playing for longer than this is no longer about the reader's request. */
const MAX_LOOKBACK_EVENTS = 10_000;
const RESULT_TIMEOUT_US = millis(20);

/** Returns the events from a time to the playhead, oldest first, or none if there are too many. */
export function eventsSince(moment: QuestionMoment, fromUs = Infinity): readonly AuroraEvent[] {
  const events: AuroraEvent[] = [];
  for (const event of moment.eventsNewestFirst()) {
    if (event.timeUs < fromUs) break;
    if (events.push(event) > MAX_LOOKBACK_EVENTS) return [];
  }
  return events.reverse();
}

/** Returns when the reader last sent such a statement for the row, if at all. */
export const sentUs = (moment: QuestionMoment, kind: 'update' | 'select'): Micros | undefined =>
  pastInterventions(moment).findLast(({ act }) => isOrderAct(act, kind))?.at.timeUs;

function followRequest<Request extends { readonly session: number }>(
  events: readonly AuroraEvent[],
  start: (event: AuroraEvent) => Request | null,
  follow: (request: Request, event: AuroraEvent) => Request,
): Request | null {
  return events.reduce<Request | null>((request, event) => {
    const next = request ? follow(request, event) : start(event);
    return next && isConsoleSession(next.session) ? next : null;
  }, null);
}

export const findWordWrite = memoize((moment: QuestionMoment): WriteLifecycle | null =>
  followRequest(eventsSince(moment, sentUs(moment, 'update')), startWrite, followWrite),
);

export const findWordRead = memoize((moment: QuestionMoment): RowRead | null =>
  followRequest(eventsSince(moment, sentUs(moment, 'select')), startRowRead, followRowRead),
);

/** Returns what the latest read of the row has returned to the client, if it has returned. */
export const valueRead = (moment: QuestionMoment): string | undefined =>
  valueInReply(findWordRead(moment)?.reply ?? null) ?? undefined;

/** True if the reader's last act is a SELECT that awaits its reply, as in a link made during playback. */
export function isReadUnderWay(moment: QuestionMoment): boolean {
  const last = pastInterventions(moment).at(-1);
  if (!last || !isOrderAct(last.act, 'select')) return false;
  return !findWordRead(moment)?.reply && moment.view.timeUs < last.at.timeUs + RESULT_TIMEOUT_US;
}

/** Reads the row in a session of its own, because the UPDATE's session may still be waiting. */
export const readWordAct = (instance: string): Act => ({
  ...readOrderAct(ORDER_ID, instance),
  session: FIRST_CONSOLE_SESSION + 1,
});

/** The statement with which a picture finds the row before the reader has written it. */
export const UPCOMING_READ = readOrderAct(ORDER_ID, 'W').statements[0];

/** True if the event delivers the result of one of the reader's statements. */
export const isResult = ({ envelope }: AuroraEvent): boolean =>
  envelope.type === 'REPLY' &&
  Boolean(envelope.message.result) &&
  isConsoleSession(envelope.message.session ?? 0);

/** Plays until the result of the reader's statement has reached the client. */
export const untilResult = (rateUs: Micros): PauseCondition => ({
  matches: isResult,
  timeoutUs: RESULT_TIMEOUT_US,
  rateUs,
});
