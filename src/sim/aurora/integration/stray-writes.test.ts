import { describe, expect, it } from 'vitest';
import type { Lsn } from '../../database/ids.ts';
import { emptyPage } from '../../database/pages/page.ts';
import { AppendLog } from '../../engine/containers/append-log.ts';
import type { Delivery, Effect, RuleResult } from '../../engine/effect.ts';
import type {
  GossipFillMessage,
  StaleEpochRefusal,
  WriteAckMessage,
  WriteBatchMessage,
} from '../messages/messages.ts';
import type { RecoveryReadResponse } from '../messages/recovery-messages.ts';
import { ENGINE_VERSION } from '../settings/engine-version.ts';
import { newSegment, type Segment } from '../storage/segment.ts';
import { onGossipFill, onGossipRequest } from '../storage/segment-gossip.ts';
import { onRecoveryReadRequest, onTruncateRequest } from '../storage/segment-recovery.ts';
import { storeRecords } from '../storage/segment-store-records.ts';
import { onWriteBatch, onWritePersisted } from '../storage/segment-write.ts';
import { INITIAL_EPOCHS, type TruncationRange } from '../volume/epochs.ts';
import {
  BASE_LSN,
  combinationsOfThree,
  figureRecord,
  groupMembers,
  LSNS_BY_MEMBER,
} from '../volume/figure-three.testkit.ts';
import { initialMembership, writeQuorumByIndex } from '../volume/membership.ts';
import {
  advanceVolumePoints,
  applyAck,
  type GroupPoints,
  newGroupPoints,
  newVolumePoints,
  trackIssuedRecord,
} from '../volume/points.ts';
import { nextTruncationRange, recoverPoints } from '../volume/recovery-points.ts';
import { SLOTS, segmentId } from '../volume/topology.ts';

const LIMIT = 20;
const OLD_EPOCHS = INITIAL_EPOCHS;
const NEW_EPOCHS = { ...INITIAL_EPOCHS, volume: 2 };
const ALL_LSNS = [100, 101, 102, 103, 104, 105, 106, 107];
const WRITE_SET = writeQuorumByIndex(initialMembership({ quorumModel: '4/6', mutations: [] }, 0));

const groupOf = (member: string): number => Number(member[1]) - 1;
const slotOf = (member: string): number => 'ABCDEF'.indexOf(member[0] ?? '');
const idOf = (member: string) => segmentId(groupOf(member), SLOTS[slotOf(member)] ?? 'a');

const delivery = <M extends { readonly type: string }>(message: M, from: string): Delivery<M> =>
  ({ type: message.type, message, from, to: '', atUs: 0, sentUs: 0, random: 0 }) as Delivery<M>;

const findSent = <T>(effects: readonly Effect[], type: string): T | undefined =>
  effects.flatMap((each) =>
    each.kind === 'send' && each.message.type === type ? [each.message as T] : [],
  )[0];

/**
 * The twelve segments of Figure 3 in SIGMOD'18, and the consistency points that the old writer
 * computes from their acks.
 */
class Figure {
  readonly #segments = new Map<string, Segment>();
  #groups: readonly GroupPoints[];
  #volume = {
    ...newVolumePoints(BASE_LSN),
    pending: AppendLog.of(ALL_LSNS.map((lsn) => figureRecord(lsn))),
  };

  constructor() {
    this.#groups = [0, 1].map((group) =>
      ALL_LSNS.filter((lsn) => figureRecord(lsn).group === group).reduce(
        (points, lsn) => trackIssuedRecord(points, lsn, 'perRecord'),
        newGroupPoints(BASE_LSN, SLOTS.length),
      ),
    );
    for (const member of [...groupMembers(1), ...groupMembers(2)]) {
      const got = LSNS_BY_MEMBER[member] ?? [];
      const empty = newSegment({
        id: idOf(member),
        host: 'A1',
        membership: initialMembership({ quorumModel: '4/6', mutations: [] }, groupOf(member)),
        writer: 'W',
        firstPage: 0,
        pages: [emptyPage(0)],
        lsn: BASE_LSN,
        pageCacheSize: 4,
        mutations: [],
        maintenance: {
          engine: ENGINE_VERSION,
          backupEveryUs: 0,
          scrubEveryUs: 0,
          repairRoundUs: 200_000,
        },
      });
      const segment = storeRecords(
        empty,
        got.map((lsn) => figureRecord(lsn)),
      );
      this.#segments.set(member, segment);
      this.#onAck(member, { scl: segment.scl, got });
    }
  }

  /** Applies an ack to the old writer's consistency points. */
  #onAck(member: string, ack: Pick<WriteAckMessage, 'scl' | 'got'>): void {
    const group = groupOf(member);
    const points = this.#groups[group] ?? newGroupPoints(BASE_LSN, SLOTS.length);
    const next = applyAck(points, WRITE_SET, 'perRecord', slotOf(member), ack);
    this.#groups = this.#groups.with(group, next);
    this.#volume = advanceVolumePoints(this.#volume, (id) => this.#groups[id]?.pgcl ?? BASE_LSN);
  }

  /** The old writer's VDL, which determines the commits that it would acknowledge. */
  get vdl(): Lsn {
    return this.#volume.vdl;
  }

  segment(member: string): Segment {
    return this.#segments.get(member) as Segment;
  }

  heldLsns(member: string): readonly Lsn[] {
    const { log, aboveGap } = this.segment(member);
    return [...log, ...aboveGap].map(({ lsn }) => lsn);
  }

  #applyResult(member: string, [segment, effects]: RuleResult<Segment>): readonly Effect[] {
    this.#segments.set(member, segment);
    return effects;
  }

  /**
   * Runs the read phase of a recovery in epoch 2 against the given segments, and returns the
   * resulting truncation range.
   */
  recover(responders: readonly string[]): TruncationRange {
    const responses = responders.map((member) => {
      const target = {
        type: 'RECOVERY_READ',
        group: groupOf(member),
        epochs: NEW_EPOCHS,
        ranges: [],
        above: null,
      } as const;
      const outcome = onRecoveryReadRequest(this.segment(member), delivery(target, 'R1'));
      const state = findSent<RecoveryReadResponse>(
        this.#applyResult(member, outcome),
        'RECOVERY_STATE',
      );
      if (state === undefined) throw new Error(`${member} does not answer.`);
      return [groupOf(member), state] as const;
    });
    const perGroup = [0, 1].map((id) =>
      responses.flatMap(([g, state]) => (g === id ? [state] : [])),
    );
    return nextTruncationRange(2, recoverPoints(perGroup, 'union').vdl, [], LIMIT);
  }

  annul(member: string, range: TruncationRange): void {
    const message = {
      type: 'TRUNCATE',
      group: groupOf(member),
      epochs: NEW_EPOCHS,
      ranges: [range],
    } as const;
    this.#applyResult(member, onTruncateRequest(this.segment(member), delivery(message, 'R1')));
  }

  /**
   * Delivers a delayed batch from the old writer. Returns the reason it was rejected, or null if it
   * was stored.
   */
  deliverStrayWrite(member: string, lsn: Lsn): StaleEpochRefusal['reason'] | null {
    const write: WriteBatchMessage = {
      type: 'WRITE',
      group: groupOf(member),
      batch: 1,
      records: [figureRecord(lsn)],
      epochs: OLD_EPOCHS,
      ranges: [],
      vdl: BASE_LSN,
      vdlAtUs: 0,
      pgmrpl: BASE_LSN,
      allCompleteTo: 0,
    };
    const effects = this.#applyResult(
      member,
      onWriteBatch(this.segment(member), delivery(write, 'W')),
    );
    const refused = findSent<StaleEpochRefusal>(effects, 'REFUSED');
    if (refused !== undefined) return refused.reason;
    const job = { kind: 'write', write, from: 'W' } as const;
    const done = { type: 'DISK_DONE', job, tookUs: 0 } as const;
    const stored = this.#applyResult(
      member,
      onWritePersisted(this.segment(member), delivery(done, 'A1')),
    );
    const ack = findSent<WriteAckMessage>(stored, 'ACK');
    if (ack === undefined) throw new Error(`${member} does not acknowledge ${lsn}.`);
    this.#onAck(member, ack);
    return null;
  }

  /**
   * Runs one gossip exchange. Returns `'filled'` if the peer sent a fill, the reason if the peer
   * rejected the request, or null if it did not reply.
   */
  gossip(requester: string, target: string): StaleEpochRefusal['reason'] | 'filled' | null {
    const { id, scl, epochs, ranges } = this.segment(requester);
    const message = { type: 'GOSSIP', segment: id, scl, epochs, ranges } as const;
    const effects = this.#applyResult(
      target,
      onGossipRequest(this.segment(target), delivery(message, id)),
    );
    const fill = findSent<GossipFillMessage>(effects, 'GOSSIP_FILL');
    if (fill === undefined) return findSent<StaleEpochRefusal>(effects, 'REFUSED')?.reason ?? null;
    this.#applyResult(
      requester,
      onGossipFill(this.segment(requester), delivery(fill, idOf(target))),
    );
    return 'filled';
  }
}

const RECOVERED_VDL = 104;

describe('a batch from the old writer that arrives after the recovery in Figure 3', () => {
  it('is rejected by a segment that has adopted the new epoch, and is not stored', () => {
    const figure = new Figure();
    const range = figure.recover(['D1', 'E1', 'F1', 'C2', 'D2', 'E2']);
    expect(range).toEqual({ epoch: 2, above: RECOVERED_VDL, upTo: 124 });
    const before = figure.heldLsns('D1');
    expect(figure.deliverStrayWrite('D1', 105)).toBe('stale-volume-epoch');
    figure.annul('D1', range);
    expect(figure.deliverStrayWrite('D1', 105)).toBe('stale-volume-epoch');
    expect(before).toEqual([101, 103, 107]);
    expect(figure.heldLsns('D1')).toEqual([101, 103]);
  });

  it('is stored by a segment still in the old epoch, which discards it on truncation', () => {
    const figure = new Figure();
    const range = figure.recover(['A1', 'B1', 'D1', 'C2', 'D2', 'E2']);
    // A1 and B1 hold LSN 105, so the volume is complete to 105, but the last consistency point is
    // still 104.
    expect(range).toEqual({ epoch: 2, above: RECOVERED_VDL, upTo: 124 });
    expect(figure.deliverStrayWrite('F1', 103)).toBeNull();
    expect(figure.deliverStrayWrite('F1', 105)).toBeNull();
    expect([figure.segment('F1').scl, figure.heldLsns('F1')]).toEqual([107, [101, 103, 105, 107]]);
    expect(figure.vdl).toBe(RECOVERED_VDL);
    figure.annul('F1', range);
    const { scl, epochs, ranges } = figure.segment('F1');
    expect([scl, figure.heldLsns('F1')]).toEqual([103, [101, 103]]);
    expect([epochs.volume, ranges]).toEqual([2, [range]]);
    expect(figure.deliverStrayWrite('F1', 105)).toBe('stale-volume-epoch');
  });

  it('is also discarded when the segment receives the truncation range by gossip', () => {
    const figure = new Figure();
    const range = figure.recover(['D1', 'E1', 'A1', 'C2', 'D2', 'E2']);
    for (const member of ['D1', 'E1', 'A1']) figure.annul(member, range);
    expect(figure.deliverStrayWrite('F1', 103)).toBeNull();
    expect(figure.deliverStrayWrite('F1', 105)).toBeNull();
    expect(figure.gossip('F1', 'D1')).toBe('filled');
    expect([figure.segment('F1').scl, figure.heldLsns('F1')]).toEqual([103, [101, 103]]);
  });

  it('is not gossiped to a peer that has the truncation range', () => {
    const figure = new Figure();
    const range = figure.recover(['D1', 'E1', 'F1', 'C2', 'D2', 'E2']);
    figure.annul('D1', range);
    expect(figure.segment('C1').scl).toBe(107);
    figure.gossip('D1', 'C1');
    expect(figure.heldLsns('D1')).toEqual([101, 103]);
    expect([figure.segment('C1').scl, figure.heldLsns('C1')]).toEqual([103, [101, 103]]);
  });
});

describe('delayed writes from the old writer', () => {
  const PAIRS = combinationsOfThree(groupMembers(1)).flatMap((one) =>
    combinationsOfThree(groupMembers(2)).map((two) => [...one, ...two]),
  );

  /**
   * Runs a recovery's read phase, then delivers every record that the old writer issued to every
   * segment of its group.
   */
  function deliverAllRecords(responders: readonly string[]) {
    const figure = new Figure();
    const { above } = figure.recover(responders);
    for (const member of [...groupMembers(1), ...groupMembers(2)])
      for (const lsn of ALL_LSNS)
        if (figureRecord(lsn).group === groupOf(member)) figure.deliverStrayWrite(member, lsn);
    return { above, vdl: figure.vdl };
  }

  it('never advance its VDL past what recovery keeps, for all 20 × 20 read quorums', () => {
    const outcomes = PAIRS.map(deliverAllRecords);
    expect(outcomes).toHaveLength(400);
    expect(outcomes.filter(({ above, vdl }) => vdl > above)).toEqual([]);
    // If recovery keeps every record, the old writer can safely acknowledge all of them.
    expect(outcomes.some(({ vdl }) => vdl === 107)).toBe(true);
    expect(outcomes.some(({ vdl }) => vdl === RECOVERED_VDL)).toBe(true);
  });
});
