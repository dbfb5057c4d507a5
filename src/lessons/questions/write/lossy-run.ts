/**
 * The run on which question 2 works out a VDL. It needs two protection groups: one group's part of
 * a mini-transaction travels in a single batch, so with one group the VCL always equals the VDL.
 */
import { readRecoveryHistory } from '../../../analysis/history/recovery-history.ts';
import { IDLE_CONFIG } from '../../../scenario/demonstrations/base-config.ts';
import { deepEqual } from '../../../scenario/json-values.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Act, Intervention } from '../../../sim/aurora/intervention.ts';
import type { SegmentView } from '../../../sim/aurora/view/view.ts';
import { minQuorumSize } from '../../../sim/aurora/volume/quorum.ts';
import type { LogRecord } from '../../../sim/aurora/volume/record.ts';
import type { Lsn } from '../../../sim/database/ids.ts';
import { millis, seconds } from '../../../sim/engine/time.ts';
import type { QuestionMoment, QuestionOpening } from '../question.ts';

/** Each mini-transaction lists its records' groups, and the segments whose batch is lost. */
const MINI_TRANSACTIONS = [
  { groups: [0, 0], lostFor: [] },
  { groups: [0], lostFor: ['0/c'] },
  { groups: [0, 0], lostFor: ['0/f'] },
  { groups: [0, 0, 1], lostFor: ['0/f', '1/a', '1/c', '1/e'] },
  { groups: [0], lostFor: ['0/d', '0/f'] },
  { groups: [0], lostFor: ['0/b', '0/d', '0/f'] },
] as const;

const interventions = MINI_TRANSACTIONS.flatMap(({ groups, lostFor }, i) => {
  const drops = lostFor.map((target): Act => ({ op: 'drop-next', target }));
  return [...drops, { op: 'records', groups } as const].map(
    (act, k): Intervention => ({ at: { timeUs: millis(i + 1) + k, n: 0 }, act }),
  );
});

/** By this time the last ack has arrived, and gossip has not filled any gap. */
export const EXAMPLE_US = millis(10);

/** Opens after the last batch has been sent, and plays until the logs are at rest. */
export const LOSSY_OPENING: QuestionOpening = {
  run: {
    scenario: {
      id: 'lossy-write',
      title: 'Six logs with gaps',
      says: 'The network loses some batches of redo records, so the segments’ logs differ until gossip fills the gaps.',
      config: {
        ...IDLE_CONFIG,
        source: 'records',
        groups: 2,
        pagesPerGroup: 31,
        hostsPerZone: 2,
        replicas: 0,
      },
      lengthUs: seconds(1),
    },
    seed: 1,
    interventions,
  },
  at: { timeUs: EXAMPLE_US - millis(3), n: 0 },
  until: { matches: () => false, timeoutUs: millis(3), endUs: EXAMPLE_US },
  rateUs: millis(60),
};

export const isLossyRun = ({ scenario }: Run): boolean =>
  scenario.id === LOSSY_OPENING.run.scenario.id;

/** False if the user has added faults, which the worked example does not cover. */
export const isWorkedExample = (run: Run): boolean =>
  isLossyRun(run) && deepEqual(run.interventions, interventions);

/** The facts of the first protection group's logs that the worked example explains. */
export interface LossyLogs {
  /** The volume's records, oldest first. */
  readonly records: readonly LogRecord[];
  readonly otherGroupRecord: LogRecord | undefined;
  /** The segments, from the highest SCL to the lowest. */
  readonly ranking: readonly SegmentView[];
  /** The first segment that has records beyond a gap. */
  readonly gapped: SegmentView | undefined;
  readonly writeQuorum: number;
  readonly vcl: Lsn;
  readonly vdl: Lsn;
}

export function lossyLogsAt({ view, group, eventsNewestFirst }: QuestionMoment): LossyLogs {
  const { id, segments, write } = view.groups[0] ?? group;
  const { records } = readRecoveryHistory(eventsNewestFirst());
  return {
    records,
    otherGroupRecord: records.find((record) => record.group !== id),
    ranking: segments.toSorted((a, b) => b.scl - a.scl),
    gapped: segments.find(({ ahead }) => ahead.length > 0),
    writeQuorum: minQuorumSize(write),
    vcl: view.volume.vcl,
    vdl: view.volume.vdl,
  };
}
