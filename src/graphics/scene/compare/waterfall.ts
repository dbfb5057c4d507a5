import type { AckedCommit } from '../../../analysis/history/commits/acked-commits.ts';
import type {
  CommitPathWrite,
  MysqlCommit,
  WriteHop,
} from '../../../analysis/history/commits/mysql-commits.ts';
import type { RedoRecordHistory } from '../../../analysis/history/log-history.ts';
import type { SegmentView } from '../../../sim/aurora/view/view.ts';
import type { Micros } from '../drawing/view-types.ts';
import { formatLatency } from '../metrics/axis-format.ts';

/** One interval of a commit's latency. Times are relative to when the commit was queued. */
export interface WaterfallBar {
  readonly id: string;
  /** On Aurora, the index of the segment. On MySQL, the index of the step in the mirror chain. */
  readonly lane: number;
  readonly fromUs: Micros;
  readonly toUs: Micros;
  /**
   * `redo`, `binlog` and `metadata` are the kinds of data written, `back` is an ack, and `wait` is
   * time spent waiting with no transfer.
   */
  readonly kind: 'redo' | 'binlog' | 'metadata' | 'back' | 'wait';
  /** True if the bar ends when the writer receives a segment's ack. */
  readonly isAck?: boolean;
  /** True if the bar is on the critical path: shortening it would have made the commit faster. */
  readonly critical: boolean;
  readonly description: string;
}

/** The breakdown of one commit's latency. */
export interface CommitWaterfall {
  /** The slots of the segments whose acks formed the write quorum. */
  readonly quorumSlots: readonly string[];
  readonly bars: readonly WaterfallBar[];
  /** The time from when the commit was queued until it was acknowledged. */
  readonly waitedUs: Micros;
  /** The number of sequential messages on the critical path. */
  readonly hops: number;
  /** When the write quorum was reached and how many acks that took. Null on mirrored MySQL. */
  readonly quorum: { readonly atUs: Micros; readonly copies: number } | null;
}

const formatInterval = (fromUs: Micros, toUs: Micros): string =>
  `${formatLatency(toUs - fromUs)}, from ${formatLatency(fromUs)} to ${formatLatency(toUs)}`;

const ROUND_TRIP_HOPS = 2;

interface SegmentAck {
  readonly id: string;
  readonly host: string;
  /**
   * When the writer received the ack, relative to when the commit was queued. Null if there is no
   * ack.
   */
  readonly ackUs: Micros | null;
}

/**
 * Returns the ack times of the group's current segments, followed by those of former members that
 * acknowledged this commit.
 */
function segmentAcks(
  { acks, queuedUs }: AckedCommit,
  segments: readonly SegmentView[],
): readonly SegmentAck[] {
  const formerMembers = acks.filter(({ segment }) => !segments.some(({ id }) => id === segment));
  return [
    ...segments.map(({ id, host }) => ({ id, host })),
    ...formerMembers.map(({ segment, host }) => ({ id: segment, host })),
  ].map((member) => {
    const ack = acks.find(({ segment }) => segment === member.id);
    return { ...member, ackUs: ack ? ack.atUs - queuedUs : null };
  });
}

/**
 * Builds the waterfall of an Aurora commit, with one lane per segment. Includes only the transfers
 * that have finished by `nowUs`.
 */
export function auroraWaterfall(
  commit: AckedCommit,
  record: RedoRecordHistory | null,
  segments: readonly SegmentView[],
  nowUs: Micros,
): CommitWaterfall {
  const { queuedUs, quorumUs, waitedUs, acks } = commit;
  const members = segmentAcks(commit, segments);
  const quorumAckIndex = acks.findIndex(({ completesQuorum }) => completesQuorum);
  const quorumOffsetUs = quorumUs === null ? null : quorumUs - queuedUs;
  const bars = members.flatMap((member, lane): readonly WaterfallBar[] => {
    const { ackUs, id, host } = member;
    const isCritical = id === acks[quorumAckIndex]?.segment;
    const toOffset = (us: Micros | null | undefined): Micros | null =>
      us === null || us === undefined || us > nowUs ? null : Math.max(0, us - queuedUs);
    const sentUs = toOffset(record?.sentUs) ?? 0;
    const storedUs = toOffset(record?.stored.get(member.id as SegmentView['id'])?.atUs);
    const ackReceivedUs = ackUs !== null && queuedUs + ackUs <= nowUs ? ackUs : null;
    const arrivedUs = storedUs ?? ackReceivedUs;
    const bar = (
      part: string,
      fromUs: Micros,
      toUs: Micros,
      description: string,
    ): WaterfallBar => ({
      id: `${id} ${part}`,
      lane,
      fromUs,
      toUs,
      critical: isCritical,
      isAck: toUs === ackReceivedUs,
      kind: part === 'there' ? 'redo' : 'back',
      description: `Aurora, ${description}: ${formatInterval(fromUs, toUs)}`,
    });
    if (arrivedUs === null) return [];
    // Under load, the history can evict a redo record while it still holds the record's commit. The
    // time of the disk write is then unknown, so one bar covers the whole round trip.
    const end = storedUs === null ? 'acknowledged' : 'written to disk';
    const sent = bar(
      'there',
      Math.min(sentUs, arrivedUs),
      arrivedUs,
      `redo records sent to ${host} and ${end}`,
    );
    if (storedUs === null || ackReceivedUs === null) return [sent];
    const rank = acks.findIndex(({ segment }) => segment === id) + 1;
    return [
      sent,
      bar('back', storedUs, ackReceivedUs, `ack ${rank} of ${members.length}, from ${host}`),
    ];
  });
  const lane = members.findIndex(({ id }) => id === acks[quorumAckIndex]?.segment);
  const waitStartUs = quorumOffsetUs ?? waitedUs;
  return {
    quorumSlots: segments
      .filter(({ id }) => acks.slice(0, quorumAckIndex + 1).some(({ segment }) => segment === id))
      .map(({ slot }) => slot),
    bars: [...bars, ...earlierRecordsWait(Math.max(lane, 0), waitStartUs, waitedUs)],
    waitedUs,
    hops:
      quorumUs !== null && quorumUs <= nowUs
        ? ROUND_TRIP_HOPS
        : bars.filter(({ critical }) => critical).length,
    quorum: quorumOffsetUs === null ? null : { atUs: quorumOffsetUs, copies: quorumAckIndex + 1 },
  };
}

/**
 * Returns a bar for the time that a commit, already durable in its own protection group, waits for
 * earlier records in other groups.
 */
const earlierRecordsWait = (lane: number, fromUs: Micros, toUs: Micros): readonly WaterfallBar[] =>
  toUs <= fromUs
    ? []
    : [
        {
          id: 'earlier records',
          lane,
          fromUs,
          toUs,
          kind: 'wait',
          critical: true,
          description: `Aurora, waiting for earlier records in other protection groups: ${formatInterval(fromUs, toUs)}`,
        },
      ];

const MIRROR_STEPS: readonly WriteHop['step'][] = [
  'volume',
  'mirror',
  'to standby',
  'standby volume',
  'standby mirror',
  'ack',
];
const STEP_DESCRIPTIONS: Readonly<Record<WriteHop['step'], string>> = {
  volume: 'sent to the EBS volume',
  mirror: 'copied to the EBS mirror',
  'to standby': 'sent to the standby in the other AZ',
  'standby volume': 'sent to the standby’s EBS volume',
  'standby mirror': 'copied to the standby’s EBS mirror',
  ack: 'acknowledged by the standby',
};

/**
 * Builds the waterfall of a mirrored MySQL commit, in which each step starts when the previous one
 * ends.
 */
export function mirroredWaterfall(commit: MysqlCommit): CommitWaterfall {
  const { queuedUs, groupStartUs, path, waitedUs } = commit;
  const bars = path.flatMap((write) => write.hops.map((hop) => hopBar(write, hop, queuedUs)));
  const queueWaitUs = groupStartUs - queuedUs;
  const wait: readonly WaterfallBar[] =
    queueWaitUs <= 0
      ? []
      : [
          {
            id: 'group ahead',
            lane: 0,
            fromUs: 0,
            toUs: queueWaitUs,
            kind: 'wait',
            critical: true,
            description: `MySQL, waiting for the previous group commit: ${formatInterval(0, queueWaitUs)}`,
          },
        ];
  return { quorumSlots: [], bars: [...wait, ...bars], waitedUs, hops: bars.length, quorum: null };
}

function hopBar(
  { block }: CommitPathWrite,
  { step, fromUs, toUs }: WriteHop,
  queuedUs: Micros,
): WaterfallBar {
  const [from, to] = [fromUs - queuedUs, toUs - queuedUs];
  return {
    id: `${block} ${step}`,
    lane: MIRROR_STEPS.indexOf(step),
    fromUs: from,
    toUs: to,
    kind: step === 'ack' ? 'back' : block === 'binlog' || block === 'metadata' ? block : 'redo',
    critical: true,
    description: `MySQL, ${block === 'redo' ? 'redo log' : block} ${STEP_DESCRIPTIONS[step]}: ${formatInterval(from, to)}`,
  };
}
