/**
 * Checks crash recovery against the order in which messages arrive, by calling the segment and
 * recovery rules directly. The first part enumerates every order in which an old writer's record
 * can race with a recovery. The second part checks which pairs of durability rule and recovery rule
 * are safe together.
 */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { emptyPage } from '../../database/pages/page.ts';
import type { Delivery, Effect } from '../../engine/effect.ts';
import type { DiskDoneMessage, WriteBatchMessage } from '../messages/messages.ts';
import type { RecoveryReadResponse } from '../messages/recovery-messages.ts';
import type { PgclRule } from '../settings/config.ts';
import { ENGINE_VERSION } from '../settings/engine-version.ts';
import { newSegment, type Segment } from '../storage/segment.ts';
import { onRecoveryReadRequest, onTruncateRequest } from '../storage/segment-recovery.ts';
import { onWriteBatch, onWritePersisted } from '../storage/segment-write.ts';
import { INITIAL_EPOCHS } from '../volume/epochs.ts';
import { initialMembership } from '../volume/membership.ts';
import { applyAck, type GroupPoints, newGroupPoints, trackIssuedRecord } from '../volume/points.ts';
import type { Quorum } from '../volume/quorum.ts';
import type { LogRecord } from '../volume/record.ts';
import {
  nextTruncationRange,
  type RecoveryResponse,
  type RecoveryRule,
  recoverPoints,
} from '../volume/recovery-points.ts';
import { SLOTS, type Slot, segmentId } from '../volume/topology.ts';

const OLD_EPOCHS = INITIAL_EPOCHS;
const NEW_EPOCHS = { ...INITIAL_EPOCHS, volume: 2 };
const LIMIT = 20;
const WRITE_QUORUM: Quorum<number> = { k: 4, of: [0, 1, 2, 3, 4, 5] };

/**
 * Returns a record for a volume with a single protection group. Every record ends a
 * mini-transaction.
 */
const recordOf = (lsn: number): LogRecord => ({
  lsn,
  group: 0,
  page: 0,
  kind: 'data',
  txn: 1,
  delta: { kind: 'reset-undo' },
  mtr: lsn,
  cpl: true,
  prevVolumeLsn: lsn - 1,
  prevSegmentLsn: lsn - 1,
  prevBlockLsn: lsn - 1,
  epoch: 1,
});

const delivery = <M extends { readonly type: string }>(message: M, from: string): Delivery<M> =>
  ({ type: message.type, message, from, to: '0/a', atUs: 0, sentUs: 0, random: 0 }) as Delivery<M>;

function findSent<T>(effects: readonly Effect[], type: string): T | undefined {
  const found = effects.find((each) => each.kind === 'send' && each.message.type === type);
  return found?.kind === 'send' ? (found.message as T) : undefined;
}

const emptySegment = (slot: Slot): Segment =>
  newSegment({
    id: segmentId(0, slot),
    host: 'A1',
    membership: initialMembership({ quorumModel: '4/6', mutations: [] }, 0),
    writer: 'W',
    firstPage: 0,
    pages: [emptyPage(0)],
    lsn: 0,
    pageCacheSize: 4,
    mutations: [],
    maintenance: {
      engine: ENGINE_VERSION,
      backupEveryUs: 0,
      scrubEveryUs: 0,
      repairRoundUs: 200_000,
    },
  });

const WRITE: WriteBatchMessage = {
  type: 'WRITE',
  group: 0,
  batch: 1,
  records: [recordOf(1)],
  epochs: OLD_EPOCHS,
  ranges: [],
  vdl: 0,
  vdlAtUs: 0,
  pgmrpl: 0,
  allCompleteTo: 0,
};
const ON_DISK: DiskDoneMessage = {
  type: 'DISK_DONE',
  job: { kind: 'write', write: WRITE, from: 'W' },
  tookUs: 0,
};

/**
 * When the old writer's record reaches a segment: before the recovery read, between that read and
 * the truncation, or after the truncation.
 */
const ARRIVALS = ['before', 'between', 'after'] as const;
type Arrival = (typeof ARRIVALS)[number];

/**
 * One segment during a recovery. The recovery may or may not read from the segment, but always
 * truncates it and raises its epoch.
 */
class Member {
  #segment: Segment;
  readonly #arrives: Arrival;
  /**
   * True if the batch reaches the segment before the recovery read, and `#arrives` determines only
   * when its disk write completes.
   */
  readonly #waitsForDisk: boolean;
  acks = false;

  constructor(slot: Slot, arrives: Arrival, waitsForDisk: boolean) {
    this.#segment = emptySegment(slot);
    this.#arrives = arrives;
    this.#waitsForDisk = waitsForDisk;
    if (waitsForDisk) this.#receive();
    this.#reach('before');
  }

  recoveryRead(epochs: typeof OLD_EPOCHS): RecoveryResponse {
    const message = {
      type: 'RECOVERY_READ',
      group: 0,
      epochs,
      ranges: [],
      above: null,
    } as const;
    const [segment, effects] = onRecoveryReadRequest(this.#segment, delivery(message, 'R1'));
    this.#segment = segment;
    const state = findSent<RecoveryReadResponse>(effects, 'RECOVERY_STATE');
    if (state === undefined) throw new Error('No answer.');
    return state;
  }

  /**
   * Truncates the segment above `vdl`. If the old writer's record is still in flight, it is
   * delivered just before or just after the truncation.
   */
  truncate(vdl: number): void {
    this.#reach('between');
    const ranges = [nextTruncationRange(NEW_EPOCHS.volume, vdl, [], LIMIT)];
    const message = { type: 'TRUNCATE', group: 0, epochs: NEW_EPOCHS, ranges } as const;
    this.#segment = onTruncateRequest(this.#segment, delivery(message, 'R1'))[0];
    this.#reach('after');
  }

  #reach(arrival: Arrival): void {
    if (arrival !== this.#arrives) return;
    if (!this.#waitsForDisk && !this.#receive()) return;
    const [segment, effects] = onWritePersisted(this.#segment, delivery(ON_DISK, 'A1'));
    this.#segment = segment;
    this.acks = findSent(effects, 'ACK') !== undefined;
  }

  #receive(): boolean {
    const [segment, effects] = onWriteBatch(this.#segment, delivery(WRITE, 'W'));
    this.#segment = segment;
    return findSent(effects, 'REFUSED') === undefined;
  }
}

/**
 * Returns every arrival order. Each of the three segments that recovery reads has three possible
 * arrival times; each of the other three has two.
 */
function arrivalOrders(): readonly (readonly Arrival[])[] {
  let orders: readonly (readonly Arrival[])[] = [[]];
  for (const slot of SLOTS) {
    const arrivals = SLOTS.indexOf(slot) < 3 ? ARRIVALS : (['between', 'after'] as const);
    orders = orders.flatMap((order) => arrivals.map((arrival) => [...order, arrival]));
  }
  return orders;
}

/**
 * Runs a recovery with the given arrival order. Returns which segments acknowledged the old
 * writer's record, and whether the record was lost despite a write quorum of acks.
 */
function runRecovery(order: readonly Arrival[], read: typeof OLD_EPOCHS, waitsForDisk: boolean) {
  const members = SLOTS.map((slot, i) => new Member(slot, order[i] ?? 'after', waitsForDisk));
  const responses = members.slice(0, 3).map((member) => member.recoveryRead(read));
  const { vdl } = recoverPoints([responses], 'union');
  for (const member of members) member.truncate(vdl);
  const acks = members.map(({ acks }) => acks);
  return { acks: acks.map(Number).join(''), lost: vdl < 1 && acks.filter(Boolean).length >= 4 };
}

describe.each([
  ['that arrives during recovery', false],
  ['that arrives before recovery but is persisted during it', true],
])('a record from the old writer %s', (_, waitsForDisk) => {
  const orders = arrivalOrders();

  it('is lost in 22 of 216 arrival orders when the epoch is raised after the recovery read', () => {
    const all = orders.map((order) => runRecovery(order, OLD_EPOCHS, waitsForDisk));
    expect(all).toHaveLength(216);
    expect(all.filter(({ lost }) => lost)).toHaveLength(22);
  });

  it('is never lost when the recovery read carries the new epoch, under all 64 combinations of acks', () => {
    const all = orders.map((order) => runRecovery(order, NEW_EPOCHS, waitsForDisk));
    expect(all.filter(({ lost }) => lost)).toEqual([]);
    expect(new Set(all.map(({ acks }) => acks)).size).toBe(64);
  });
});

/**
 * Returns the recovery response of the segment at index `at`. Each record has a bitmask in `masks`
 * of the segments that hold it.
 */
function recoveryResponseOf(
  records: readonly LogRecord[],
  masks: readonly number[],
  at: number,
): RecoveryResponse {
  const held = records.filter((_, i) => ((masks[i] ?? 0) & (1 << at)) !== 0);
  let scl = 0;
  for (const { lsn, prevSegmentLsn } of held) if (prevSegmentLsn === scl) scl = lsn;
  return { scl, hint: 0, tail: 0, records: held };
}

const READ_QUORUMS = [0, 1, 2, 3, 4, 5].flatMap((a, i) =>
  [0, 1, 2, 3, 4, 5]
    .slice(i + 1)
    .flatMap((b, j) => [0, 1, 2, 3, 4, 5].slice(i + j + 2).map((c) => [a, b, c])),
);

/**
 * Counts how many of the 20 possible read quorums recover a VDL below the LSN that the writer
 * considered durable.
 */
function countUnsafeQuorums(
  masks: readonly number[],
  pgclRule: PgclRule,
  rule: RecoveryRule,
): number {
  const records = masks.map((_, i) => recordOf(i + 1));
  const responses = SLOTS.map((_, at) => recoveryResponseOf(records, masks, at));
  let points: GroupPoints = newGroupPoints(0, SLOTS.length);
  for (const { lsn } of records) points = trackIssuedRecord(points, lsn, pgclRule);
  responses.forEach(({ scl, records: held }, at) => {
    const got = held.map(({ lsn }) => lsn);
    points = applyAck(points, WRITE_QUORUM, pgclRule, at, { scl, got });
  });
  return READ_QUORUMS.filter((quorum) => {
    const chosen = responses.filter((_, at) => quorum.includes(at));
    return recoverPoints([chosen], rule).vdl < points.pgcl;
  }).length;
}

describe('the durability rule combined with the recovery rule', () => {
  const RULES = [
    ['scl', 'max-scl', true],
    ['scl', 'union', true],
    ['perRecord', 'union', true],
    ['perRecord', 'max-scl', false],
  ] as const;
  const masks = fc.array(fc.nat(63), { minLength: 1, maxLength: 6 });

  it.each(RULES)('PGCL rule %s with recovery rule %s: safe is %s', async (pgclRule, rule, safe) => {
    const cases = await fc.sample(masks, { numRuns: 4_000, seed: 1 });
    const unsafeCount = cases
      .map((each) => countUnsafeQuorums(each, pgclRule, rule))
      .reduce((a, b) => a + b, 0);
    expect(unsafeCount === 0).toBe(safe);
  });

  it('loses data with perRecord and max-scl, given just two records whose write quorums share two segments', () => {
    expect(countUnsafeQuorums([0b001111, 0b111100], 'perRecord', 'max-scl')).toBeGreaterThan(0);
    expect(countUnsafeQuorums([0b001111, 0b111100], 'perRecord', 'union')).toBe(0);
  });
});
