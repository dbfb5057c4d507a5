/** Computes everything that a log's screen says from its state. */
import { computeAnswers } from '../../analysis/edited-log/answers.ts';
import type { LogRecovery, Point } from '../../analysis/edited-log/edited-log.ts';
import { recoverLog } from '../../analysis/edited-log/recover.ts';
import { deepEqual } from '../../base/json-values.ts';
import {
  assumeSilentComplete,
  formatPoint,
  groupName,
  reaches,
  type SolvedLog,
} from '../practice/log-facts.ts';
import { judgeLsn, perRecordAnswer, solutionOf } from '../practice/vdl-feedback.ts';
import { explainRecovery, explainScl, explainVcl, explainVdl, type LogCaption } from './explain.ts';
import { type AskedPoint, includesSegment, type LogState, NO_RECORD } from './log-state.ts';
import { LESSON_STEPS, type LessonStep } from './vdl-lesson.ts';

interface Verdict {
  readonly answer: Point;
  /** `sound` means right under another rule that the papers allow. */
  readonly kind: 'right' | 'sound' | 'wrong';
}

export interface LogContent extends SolvedLog {
  readonly state: LogState;
  /** Null while the writer runs. */
  readonly recovery: LogRecovery | null;
  /** The last of the points that the screen reveals, or null while it asks for one. */
  readonly shows: LessonStep['point'] | null;
  readonly caption: LogCaption;
  readonly verdict: Verdict | null;
}

type Judged = Pick<LogContent, 'caption' | 'verdict'>;
type Facts = Pick<LogContent, 'log' | 'answers' | 'state' | 'recovery'>;

const promptOf = (asked: AskedPoint, isCrashed: boolean): LogCaption =>
  isCrashed
    ? {
        headline: `Where is the new writer’s ${asked}?`,
        detail:
          'No earlier record is missing. Recovery merges the replies, and keeps as much as it can, acknowledged or not.',
      }
    : {
        headline: `Where is the volume ${asked === 'VDL' ? 'durable' : 'complete'} LSN (${asked})?`,
        detail:
          'No earlier record is missing, and the writer has every segment’s latest ack. Count SCLs, not each record’s copies.',
      };

function judgeWriter(solved: SolvedLog, point: AskedPoint, answer: Point): Judged {
  const problem = { ...solved, point, segment: { group: 0, node: 'A1' } } as const;
  const isSound = answer !== null && answer === perRecordAnswer(problem);
  const kind = answer === solutionOf(problem) ? 'right' : isSound ? 'sound' : 'wrong';
  return { caption: judgeLsn(problem, answer), verdict: { answer, kind } };
}

/**
 * A recovery is safe if it keeps whatever the old writer can have acknowledged, and only what the
 * replies hold without a gap. The papers do not say where in that range it cuts.
 */
function judgeRecovery(
  { log, state }: Facts,
  solution: Point,
  answer: Point,
  caption: LogCaption,
): Judged {
  const { asked, silent } = state;
  const most = assumeSilentComplete(log, (segment) => includesSegment(silent ?? [], segment));
  const floor = computeAnswers(most).byScls[asked === 'VCL' ? 'vcl' : 'vdl'];
  const isEnd = log.records.every((each) => each.lsn !== answer || each.isEnd);
  const mistakes: readonly (readonly [boolean, string])[] = [
    [asked === 'VDL' && !isEnd, 'You stopped inside a mini-transaction.'],
    [!reaches(solution, answer ?? -1), 'You kept records beyond a gap in the replies.'],
    [
      !reaches(answer, Math.min(floor ?? -1, solution ?? -1)),
      'You dropped records that may have been acknowledged.',
    ],
  ];
  const mistake = mistakes.find(([isMade]) => isMade)?.[1];
  const kind = answer === solution ? 'right' : mistake ? 'wrong' : 'sound';
  const headline = {
    right: `Right: the new ${asked} is ${formatPoint(log, solution)}.`,
    sound: `Right under another safe rule, but this one gives ${solution}.`,
    wrong: mistake ?? '',
  }[kind];
  return { caption: { ...caption, headline }, verdict: { answer, kind } };
}

function describeOwnLog(facts: Facts): Judged {
  const { log, state, recovery } = facts;
  const { asked, silent } = state;
  const caption = recovery ? explainRecovery(log, silent ?? [], recovery) : explainVdl(facts);
  if (!asked || recovery?.kind === 'undecided') return { caption, verdict: null };
  if (state.answer === null) return { caption: promptOf(asked, recovery !== null), verdict: null };
  const answer = state.answer === NO_RECORD ? null : Number(state.answer);
  return recovery
    ? judgeRecovery(facts, recovery[asked === 'VCL' ? 'vcl' : 'vdl'], answer, caption)
    : judgeWriter(facts, asked, answer);
}

function describeStep(facts: Facts, { point, log, rule }: LessonStep): LogCaption {
  if (deepEqual(log, facts.log)) return rule;
  return { SCL: explainScl, VCL: explainVcl, VDL: explainVdl }[point](facts);
}

export function logContent(state: LogState): LogContent {
  const { log, silent, asked, answer } = state;
  const recovery = silent && recoverLog(log, silent);
  const facts = { state, log, recovery, answers: computeAnswers(log) };
  const step = LESSON_STEPS[state.step - 1];
  if (step)
    return { ...facts, shows: step.point, caption: describeStep(facts, step), verdict: null };
  const isAsking = asked !== null && answer === null && recovery?.kind !== 'undecided';
  return { ...facts, ...describeOwnLog(facts), shows: isAsking ? null : 'VDL' };
}

/** Lists the volume's points, as an exercise asks for them. */
export function listPoints({ log, answers, recovery, shows }: LogContent): readonly string[] {
  if (shows !== 'VDL') return [];
  const { pgcls, vcl, vdl } = answers.byScls;
  const format = (point: Point): string => formatPoint(log, point);
  if (recovery) {
    const before = `old VDL ${format(vdl)}`;
    return recovery.kind === 'decided'
      ? [before, `new VCL ${format(recovery.vcl)}`, `new VDL ${format(recovery.vdl)}`]
      : [before];
  }
  const groups = pgcls.map((pgcl, group) => `${groupName(log, group)}’s PGCL ${pgcl ?? 'none'}`);
  return [...(pgcls.length > 1 ? groups : []), `VCL ${format(vcl)}`, `VDL ${format(vdl)}`];
}
