/** The second half of question 2: from six logs to the VDL, one rule at a time (SIGMOD'18 §2.3). */
import { seconds } from '../../../sim/engine/time.ts';
import { formatList } from '../../../text/format.ts';
import type { QuestionCaption } from '../question.ts';
import { LOSSY_OPENING, type LossyLogs } from './lossy-run.ts';

export type VdlStage = 'logs' | 'scl' | 'vcl' | 'groups' | 'mtr' | 'vdl';

/** One explanation, and how much of the picture it shows. */
interface VdlStep extends Pick<QuestionCaption, 'headline' | 'detail'> {
  readonly stage: VdlStage;
}

/** Returns the worked example, or no steps if the logs do not show every rule at this moment. */
export function vdlSteps(logs: LossyLogs): readonly VdlStep[] {
  const { records, ranking, gapped, otherGroupRecord: other, vcl, vdl } = logs;
  const mtrEnd = records.find(({ lsn, cpl }) => cpl && lsn > vcl);
  if (!gapped || !other || !mtrEnd || vcl === vdl || ranking[3]?.scl !== vcl) return [];
  const { scl } = gapped;
  const highest = formatList(ranking.slice(0, 4).map((each) => String(each.scl)));
  return [
    {
      stage: 'logs',
      headline: 'In this run, the network lost some redo records.',
      detail: `Each row is one segment’s log. All six skip ${other.lsn}, because its page is in another protection group (PG). How much is durable?`,
    },
    {
      stage: 'scl',
      headline: 'A segment complete LSN (SCL) stops at the first gap.',
      detail: `${gapped.host} is missing ${scl + 1}, so its SCL, the triangle, is ${scl}. The hollow records after the gap do not count yet.`,
    },
    {
      stage: 'vcl',
      headline: 'The fourth highest SCL is the volume complete LSN (VCL).',
      detail: `The top four are ${highest}. So four segments, a write quorum, are complete up to ${vcl}.`,
    },
    {
      stage: 'groups',
      headline: 'With several protection groups, check each one.',
      detail: `PG ${other.group}, shown here, has its own fourth highest SCL: its protection group complete LSN (PGCL). The VCL stops before ${other.lsn}, which is above that PGCL.`,
    },
    {
      stage: 'mtr',
      headline: 'A mini-transaction (MTR) counts whole or not at all.',
      detail: `Its records make one change, such as a page split, and a diamond marks its end. The VCL cuts through the one from ${vdl + 1} to ${mtrEnd.lsn}.`,
    },
    {
      stage: 'vdl',
      headline: `So the volume durable LSN (VDL) is ${vdl}.`,
      detail: `The VDL is the last mini-transaction end at or below the VCL, ${vcl}. A transaction’s commit record is such an end, and the commit waits for the VDL to reach it.`,
    },
  ];
}

export function vdlCaption(logs: LossyLogs): QuestionCaption {
  const { records, otherGroupRecord: other, vcl, vdl } = logs;
  const lastLsn = records.at(-1)?.lsn ?? vdl;
  if (other && vdl === lastLsn)
    return {
      headline: `As the gaps fill, the VDL advances to ${vdl}.`,
      detail:
        'Segments fetch missing records from each other, by gossip. The VCL now ends a mini-transaction, so the VDL equals it.',
      isAnswered: true,
    };
  const steps = vdlSteps(logs);
  const { headline, detail } = steps.at(-1) ?? {
    headline: `The VCL is ${vcl}, and the VDL is ${vdl}.`,
    detail: 'The writer recomputes both whenever an ack reports a higher SCL.',
  };
  return {
    headline,
    detail,
    leadIn: steps.slice(0, -1),
    action: {
      label: 'Let the gaps fill',
      until: {
        matches: ({ notes }) => notes.some((note) => note.type === 'vdl' && note.to >= lastLsn),
        timeoutUs: seconds(1),
        rateUs: LOSSY_OPENING.rateUs,
      },
    },
  };
}
