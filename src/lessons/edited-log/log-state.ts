/**
 * The screens on which the reader edits a log: their own (`#q=log`), and the lesson on the VDL
 * (`#q=vdl`). The answers come from `analysis/edited-log`. This folder words them and chooses what
 * the picture shows.
 */
import type { EditedLog, Segment } from '../../analysis/edited-log/edited-log.ts';

export const ASKED_POINTS = ['VDL', 'VCL'] as const;

export type AskedPoint = (typeof ASKED_POINTS)[number];

/**
 * The screen's whole state. Everything that it shows is derived from this, and a link stores all of
 * it.
 */
export interface LogState {
  readonly log: EditedLog;
  /** The segments that do not reply after the writer's crash, or null while the writer runs. */
  readonly silent: readonly Segment[] | null;
  /** The point to find while the answers are hidden, or null while they are shown. */
  readonly asked: AskedPoint | null;
  /** The reader's answer: an LSN, or `NO_RECORD`. */
  readonly answer: string | null;
  /** The step of the lesson, from 1, or 0 on the reader's own log. */
  readonly step: number;
}

/** The answer for a point that lies before the first record. */
export const NO_RECORD = 'none';

export const plainState = (log: EditedLog): LogState => ({
  ...{ log, silent: null },
  ...{ asked: null, answer: null, step: 0 },
});

export const answerChoices = ({ records }: EditedLog): readonly string[] => [
  NO_RECORD,
  ...records.map(({ lsn }) => `${lsn}`),
];

export const includesSegment = (segments: readonly Segment[], { group, node }: Segment): boolean =>
  segments.some((each) => each.group === group && each.node === node);
