/** The lesson on the VDL: four rules, each with a small log to change (SIGMOD'18 §2.3). */
import { type EditedLog, NODES, type NodeName } from '../../analysis/edited-log/edited-log.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import type { Caption } from '../practice/problem.ts';

export interface LessonStep {
  /** The step's name in the step bar. */
  readonly name: string;
  /** The last of the points that the picture marks and the caption explains. */
  readonly point: 'SCL' | 'VCL' | 'VDL';
  readonly log: EditedLog;
  /** The caption until the reader changes the log. */
  readonly rule: Caption;
  /** A cell whose change shows the rule at work. */
  readonly suggestion: { readonly lsn: Lsn; readonly node: NodeName };
}

interface LogPlan {
  readonly missing?: Readonly<Record<Lsn, readonly NodeName[]>>;
  readonly ends?: readonly Lsn[];
  readonly secondGroup?: readonly Lsn[];
}

const LSNS = [501, 502, 503, 504, 505, 506];

const logOf = ({ missing = {}, ends = LSNS, secondGroup = [] }: LogPlan): EditedLog => ({
  groupNumbers: secondGroup.length > 0 ? [0, 1] : [0],
  records: LSNS.map((lsn) => ({
    lsn,
    group: Number(secondGroup.includes(lsn)),
    isEnd: ends.includes(lsn),
    holders: NODES.filter((node) => !missing[lsn]?.includes(node)),
  })),
});

export const LESSON_STEPS: readonly LessonStep[] = [
  {
    name: 'One segment',
    point: 'SCL',
    log: logOf({}),
    rule: {
      headline: 'A segment is complete up to its first gap.',
      detail:
        'Each row is a segment, one node’s copy. Each column is a log sequence number (LSN). The triangle is the segment complete LSN (SCL). Click a record to remove it.',
    },
    suggestion: { lsn: 503, node: 'B1' },
  },
  {
    name: 'Six segments',
    point: 'VCL',
    log: logOf({ missing: { 503: ['B1'], 505: ['C2'] } }),
    rule: {
      headline: 'The log is complete as far as four segments are.',
      detail:
        'So the fourth-highest SCL is the volume complete LSN (VCL). Remove one more record to move it.',
    },
    suggestion: { lsn: 505, node: 'A2' },
  },
  {
    name: 'Whole changes',
    point: 'VDL',
    log: logOf({ missing: { 506: ['A2', 'B1', 'C2'] }, ends: [503, 506] }),
    rule: {
      headline: 'A mini-transaction counts whole or not at all.',
      detail:
        'Its records make one change, and a diamond marks its end. The volume durable LSN (VDL) is the last end within the VCL. Make it move.',
    },
    suggestion: { lsn: 506, node: 'B1' },
  },
  {
    name: 'Two groups',
    point: 'VDL',
    log: logOf({ missing: { 504: ['A2', 'B1', 'C2'] }, ends: [503, 506], secondGroup: [502, 504] }),
    rule: {
      headline: 'One protection group (PG) can hold back the whole volume.',
      detail:
        'A group’s fourth-highest SCL is its protection group complete LSN (PGCL). The VCL stops before any record above its group’s PGCL. Fill that gap.',
    },
    suggestion: { lsn: 504, node: 'A2' },
  },
];

export function suggestionLabel({ log, suggestion: { lsn, node } }: LessonStep): string {
  const isHeld = log.records.some((each) => each.lsn === lsn && each.holders.includes(node));
  return isHeld ? `Remove ${lsn} from ${node}` : `Add ${lsn} to ${node}`;
}
