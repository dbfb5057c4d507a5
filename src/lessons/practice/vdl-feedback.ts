/** Explains the SCL, VCL and VDL of a problem, and guesses how the reader arrived at another LSN. */

import type { LogMarker } from '../../analysis/cluster/model.ts';
import {
  type EditedRecord,
  NODES,
  type Point,
  type Segment,
} from '../../analysis/edited-log/edited-log.ts';
import { formatList, spellCount } from '../../text/format.ts';
import {
  completeNodes,
  formatPoint,
  markerLsn,
  reaches,
  recordAfter,
  type SolvedLog,
  WRITE_QUORUM,
} from './log-facts.ts';
import type { Caption } from './problem.ts';

export type PointName = 'SCL' | 'VCL' | 'VDL';

export interface VdlCase extends SolvedLog {
  readonly point: PointName;
  /** The segment that an SCL problem asks about. */
  readonly segment: Segment;
}

export function solutionOf({ answers, point, segment }: VdlCase): Point {
  const { vcl, vdl } = answers.byScls;
  return { SCL: answers.scls[segment.group]?.[segment.node] ?? null, VCL: vcl, VDL: vdl }[point];
}

export function explainVcl({ log, answers }: SolvedLog): string {
  const vcl = formatPoint(log, answers.byScls.vcl);
  if (log.groupNumbers.length === 1)
    return `The fourth-highest SCL is ${vcl}, so a write quorum is complete up to there.`;
  const next = recordAfter(log, answers.byScls.vcl);
  const pgcls = formatList(answers.byScls.pgcls.map((pgcl) => formatPoint(log, pgcl)));
  const limit = next
    ? `The first record above its group’s PGCL is ${next.lsn}`
    : 'No record is above its group’s PGCL';
  return `The groups’ fourth-highest SCLs (PGCLs) are ${pgcls}. ${limit}, so the VCL is ${vcl}.`;
}

function explainVdl({ log, answers }: SolvedLog): string {
  const { vcl, vdl } = answers.byScls;
  if (vcl === null) return 'So is the VDL.';
  return vcl === vdl
    ? 'That ends a mini-transaction, so it is also the VDL.'
    : `The VDL must also end a mini-transaction, so it stays ${vdl === null ? '' : 'at '}${formatPoint(log, vdl)}.`;
}

/**
 * Returns the answer that results from counting each record's copies, as in Figure 3 of the 2018
 * paper, or null if that equals the solution. It is never lower than the solution, because a
 * segment holds every record up to its SCL.
 */
export function perRecordAnswer(problem: VdlCase): Point {
  if (problem.point === 'SCL') return null;
  const lsn = problem.answers.byCopies[problem.point === 'VCL' ? 'vcl' : 'vdl'];
  return lsn === null || reaches(solutionOf(problem), lsn) ? null : lsn;
}

function sclMistake(problem: VdlCase, { lsn, holders }: EditedRecord): string {
  const { node } = problem.segment;
  if (reaches(solutionOf(problem), lsn)) return 'You stopped early: the first gap comes later.';
  return holders.includes(node)
    ? 'You counted records beyond a gap.'
    : `You chose a record that ${node} does not have.`;
}

const sclsOf = ({ answers }: VdlCase, { group }: EditedRecord): readonly number[] =>
  NODES.map((node) => answers.scls[group]?.[node] ?? -1);

function tooHighMistake(problem: VdlCase, record: EditedRecord): string {
  const { point, log, answers } = problem;
  const { vcl, vdl } = answers.byScls;
  const { lsn, holders } = record;
  const completeCount = completeNodes(answers, record).length;
  if (completeCount >= WRITE_QUORUM) return 'You skipped a record of another protection group.';
  if (holders.length >= WRITE_QUORUM) return 'You counted records beyond a gap.';
  const nextEnd = log.records.find((each) => each.isEnd && !reaches(vcl, each.lsn));
  if (point === 'VDL' && vcl !== vdl && record === nextEnd)
    return 'You rounded up to the end of a mini-transaction.';
  if (lsn === Math.max(...sclsOf(problem, record)))
    return 'You chose the highest SCL, not the fourth highest.';
  return completeCount === 0
    ? `No segment is complete up to ${lsn}.`
    : `You counted ${spellCount(completeCount, 'complete segment')}, but it takes four.`;
}

const stoppedEarly = (point: PointName): string =>
  `You stopped early: ${point === 'VDL' ? 'a later mini-transaction ends within the VCL' : 'four SCLs reach the next record too'}.`;

function volumeMistake(problem: VdlCase, record: EditedRecord): string {
  const { point, answers } = problem;
  const { pgcls, vcl, vdl } = answers.byScls;
  const { lsn, isEnd } = record;
  if (!reaches(vcl, lsn)) return tooHighMistake(problem, record);
  if (lsn === vcl) return 'You chose the volume complete LSN (VCL), not the VDL.';
  if (pgcls.includes(lsn)) return `You chose a group’s PGCL, not the ${point}.`;
  if (lsn === vdl) return 'You chose the volume durable LSN (VDL), not the VCL.';
  if (lsn === Math.min(...sclsOf(problem, record)))
    return 'You waited for all six segments, but four are enough.';
  return point === 'VDL' && !isEnd ? 'You stopped inside a mini-transaction.' : stoppedEarly(point);
}

function nameMistake(problem: VdlCase, lsn: Point): string {
  const record = problem.log.records.find((each) => each.lsn === lsn);
  if (!record) return stoppedEarly(problem.point);
  return (problem.point === 'SCL' ? sclMistake : volumeMistake)(problem, record);
}

export function judgeLsn(problem: VdlCase, lsn: Point): Caption {
  const { point, log, segment } = problem;
  const solution = formatPoint(log, solutionOf(problem));
  const explanation = {
    SCL: `${segment.node} has every record up to ${solution} and lacks the next, so its SCL is ${solution}.`,
    VCL: explainVcl(problem),
    VDL: `${explainVcl(problem)} ${explainVdl(problem)}`,
  }[point];
  const other = perRecordAnswer(problem);
  const detail =
    other === null
      ? explanation
      : `${explanation} Counting each record’s copies, as the 2018 paper’s Figure 3 does, gives ${other}.`;
  if (lsn === solutionOf(problem))
    return { headline: `Right: the ${point} is ${solution}.`, detail };
  if (other !== null && lsn === other)
    return {
      headline: `Right if you count copies, but SCLs give ${solutionOf(problem) ?? 'none'}.`,
      detail,
    };
  return { headline: nameMistake(problem, lsn), detail };
}

/** Marks an answer that differs from the solution. `rule` names the one under which it is right, if any. */
export function answerMarker(
  { log }: SolvedLog,
  answer: Point,
  rule: 'copies' | 'safe' | null,
): LogMarker {
  const text = `${answer ?? 'none'}`;
  const marker = { id: 'answer', lsn: markerLsn(log, answer), isDashed: true };
  const own = [`your answer: ${text}`, `yours: ${text}`, text];
  if (rule === null)
    return { ...marker, tone: 'fail', wordings: [...own.map((each) => `× ${each}`), '×'] };
  const byCopies = [`counting copies: ${text}`, `copies: ${text}`, 'copies', text];
  return { ...marker, tone: 'ack', wordings: rule === 'copies' ? byCopies : own };
}
