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

/** A stretch of a commit's wait, in time since the commit began to wait. */
export interface WaterfallBar {
  readonly id: string;
  /** The copy that it goes to or comes from; on a chain, which step it is. */
  readonly lane: number;
  readonly fromUs: Micros;
  readonly toUs: Micros;
  /** Redo and binary log are drawn apart; `back` is an answer; `wait` is time in which nothing moves. */
  readonly kind: 'redo' | 'binlog' | 'metadata' | 'back' | 'wait';
  /** With it the writer has heard from a copy. */
  readonly isAck?: boolean;
  /** The commit would have been answered earlier had this been shorter. */
  readonly critical: boolean;
  readonly description: string;
}

/** What one commit waited for. */
export interface CommitWaterfall {
  /** The places of the copies whose answers made the write quorum. */
  readonly quorumSlots: readonly string[];
  readonly bars: readonly WaterfallBar[];
  /** From waiting to answered. */
  readonly waitedUs: Micros;
  /** Messages on the critical path: each follows the one before. */
  readonly hops: number;
  /** When the write quorum was complete, and how many copies that took; null on a chain of mirrors. */
  readonly quorum: { readonly atUs: Micros; readonly copies: number } | null;
}

const formatInterval = (fromUs: Micros, toUs: Micros): string =>
  `${formatLatency(toUs - fromUs)}, from ${formatLatency(fromUs)} to ${formatLatency(toUs)}`;

const ROUND_TRIP_HOPS = 2;

interface SegmentAck {
  readonly id: string;
  readonly host: string;
  /** When the writer heard of it; null when it has not. */
  readonly ackUs: Micros | null;
}

/** The group's members now, and, of those gone since, the ones that answered. */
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

/** The fan-out of a commit on Aurora: six copies side by side, as far as they have come by now. */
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
    // Under load a record is let go of before its commit is: then one bar stands for both ways.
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

/** Durable in its own group, and waiting for records before it in others. */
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

/** The chain of a commit on mirrored MySQL: every step begins where the one before ends. */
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
