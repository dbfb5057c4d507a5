import { describe, expect, it } from 'vitest';
import {
  actAt,
  idleConfig,
  TestCluster,
  type TimestampedNote,
  testConfig,
} from '../integration/test-cluster.testkit.ts';
import type { GossipFillMessage } from '../messages/messages.ts';
import { onCatchUpGossipFill } from '../storage/segment-gossip.ts';
import { getControlPlane } from '../view/view-actors.ts';
import type { SegmentId } from '../volume/topology.ts';
import { onMemberJoined } from './control-membership.ts';

const isCatchingUp = ({ state }: TimestampedNote<'segment-state'>): boolean =>
  state === 'catching up';

describe('a duplicate JOINED message', () => {
  const replace = actAt(20, { op: 'replace', target: '0/f', reason: 'hot' });
  const cluster = new TestCluster(testConfig({ copyMbps: 800_000 }), [replace]).runTo(2_000);
  const control = getControlPlane(cluster.kernel).context;
  const resendJoined = (segment: SegmentId) =>
    onMemberJoined(control, {
      message: { type: 'JOINED', segment, group: 0 },
      type: 'JOINED',
      from: segment,
      sentUs: 2_000_000,
      atUs: 2_000_000,
      random: 0,
    });

  it('does not erase a segment that has become a member', () => {
    const { subject, step } = cluster.notesOf('membership').at(-1)!;
    expect(step).toBe('forward');
    expect(resendJoined(subject!)[1]).toEqual([]);
  });

  it('erases a segment that is neither a member nor a candidate', () => {
    const [erase] = resendJoined('0/z@C4')[1];
    expect(erase).toMatchObject({ to: '0/z@C4', message: { type: 'ERASE' } });
  });
});

describe('a replacement writer', () => {
  it('learns of every membership change even when it sends no writes', () => {
    const detection = {
      on: true,
      heartbeatUs: 2_000,
      instanceUs: 10_000,
      segmentUs: 1_000_000,
      endpointUs: 10_000,
    };
    const cluster = new TestCluster(idleConfig({ replicas: 0, copyMbps: 1_600_000, detection }), [
      actAt(10, { op: 'crash', target: 'W' }),
      actAt(600, { op: 'replace', target: '0/f', reason: 'hot' }),
    ]).runTo(2_000);
    expect(cluster.notesOf('volume-opened').map(({ instance }) => instance)).toEqual(['W2']);
    const adopted = cluster.notesOf('membership-adopted').filter(({ actor }) => actor === 'W2');
    expect(adopted.map(({ epoch }) => epoch)).toEqual([2, 3]);
    expect(cluster.notesOf('membership').at(-1)?.step).toBe('forward');
  });
});

describe('two new members that gossip with each other', () => {
  it('do not treat a reply from an empty peer as having caught up', () => {
    const cluster = new TestCluster(idleConfig({ segmentBytes: 1_000_000 }), [
      actAt(20, { op: 'replace', target: '0/f', reason: 'hot' }),
      actAt(20, { op: 'replace', target: '0/d', reason: 'hot' }),
    ]);
    const areBothCatchingUp = (): boolean =>
      cluster.notesOf('segment-state').filter(isCatchingUp).length === 2;
    expect(cluster.runUntil(areBothCatchingUp, 2)).toBe(true);
    const [one, other] = cluster.notesOf('segment-state').filter(isCatchingUp);
    const requester = cluster.segment(one!.segment);
    const { epochs, ranges, scl } = cluster.segment(other!.segment);
    const segment = other!.segment;
    const common = {
      type: 'GOSSIP_FILL',
      segment,
      epochs,
      ranges,
      folded: 0,
      records: [],
      blocks: null,
    };
    const fillWithScl = (upTo: number) => ({ ...common, scl: upTo }) as GossipFillMessage;
    const effectTypes = (fill: GossipFillMessage): readonly string[] =>
      onCatchUpGossipFill(requester, { ...delivery, message: fill })[1].map((each) =>
        each.kind === 'send' ? each.message.type : each.kind,
      );
    const delivery = {
      type: 'GOSSIP_FILL' as const,
      from: segment,
      to: one!.segment,
      sentUs: 0,
      atUs: 0,
      random: 0,
    };
    expect([requester.scl, scl]).toEqual([0, 0]);
    expect(effectTypes(fillWithScl(0))).toEqual([]);
    expect(effectTypes(fillWithScl(1_000))).toEqual(['DISK']);
  });
});
