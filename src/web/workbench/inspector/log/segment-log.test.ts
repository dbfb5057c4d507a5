import { describe, expect, it } from 'vitest';
import {
  DEFAULT_CLUSTER_SHAPE,
  idleClusterView,
  LATEST_LSN,
  makeSegmentView,
} from '../../../../graphics/scene/fixtures.testkit.ts';
import type { ClusterView, SegmentView } from '../../../../sim/aurora/view/view.ts';
import { describeSegmentLog, layoutLogRuler } from './ruler-layout.ts';
import { segmentLogWindow } from './segment-log.ts';

const view = idleClusterView();
const durableTo = (vdl: number): ClusterView => ({ ...view, volume: { ...view.volume, vdl } });
const truncatedView: ClusterView = {
  ...view,
  volume: { ...view.volume, ranges: [{ epoch: 4, above: LATEST_LSN, upTo: 2_041 }] },
};

const completeSegment = makeSegmentView(0, 'a', DEFAULT_CLUSTER_SHAPE);
const laggingSegment = makeSegmentView(0, 'b', DEFAULT_CLUSTER_SHAPE, 3);
const CASES: readonly (readonly [
  name: string,
  view: ClusterView,
  segment: SegmentView,
  expectedText: string,
])[] = [
  ['complete', view, completeSegment, 'SCL 1042, durable to 1042'],
  ['ahead of the VDL', durableTo(1_039), completeSegment, 'SCL 1042, durable to 1039'],
  ['lagging', view, laggingSegment, 'SCL 1039, durable to 1042, later records missing'],
  [
    'split by a gap',
    view,
    { ...laggingSegment, ahead: [{ first: 1_041, last: 1_042 }] },
    'SCL 1039, durable to 1042, 2 records after a gap, later records missing',
  ],
  [
    'far behind',
    view,
    { ...makeSegmentView(0, 'c', DEFAULT_CLUSTER_SHAPE, 12), recent: [], scl: 1_030 },
    'SCL 1030, durable to 1042, later records missing',
  ],
  [
    'truncated by recovery',
    truncatedView,
    completeSegment,
    'SCL 1042, durable to 1042, LSNs 1043–2041 truncated',
  ],
  [
    'empty',
    view,
    { ...completeSegment, scl: 0, recent: [] },
    'no records yet, durable to 1042, later records missing',
  ],
];

describe.each(CASES)('a segment log that is %s', (_, clusterView, segment, expectedText) => {
  const log = segmentLogWindow(clusterView, segment);
  const layout = layoutLogRuler(log, 'group 0');

  it('has the expected text description', () => expect(describeSegmentLog(log)).toBe(expectedText));

  it('has its ticks in order and within the ruler', () => {
    expect(layout.ticks).toEqual(layout.ticks.toSorted((a, b) => a - b));
    for (const at of [...layout.ticks, ...layout.breaks]) {
      expect(at).toBeGreaterThan(0);
      expect(at).toBeLessThan(100);
    }
  });

  it('labels the SCL, the VDL and truncated ranges', () => {
    const labelTexts = layout.labels.map(({ text }) => text);
    for (const point of expectedText.split(', ').filter((each) => /^SCL| to |truncated/.test(each)))
      expect(labelTexts).toContain(point.replace(/^LSNs \d+–\d+ /, ''));
  });
});

it('distinguishes records that are only stored from those acknowledged to the writer', () => {
  const segment = { ...completeSegment, ackedScl: 1_040 };
  const { ticks } = segmentLogWindow(durableTo(1_039), segment);
  expect(ticks.slice(-4).map(({ status }) => status)).toEqual([
    ...['durable', 'acked', 'stored', 'stored'],
  ]);
});
