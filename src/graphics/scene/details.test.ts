/**
 * Tests for change highlights, log tracks, hit testing, message bundling and the page rebuild
 * animation.
 */
import { describe, expect, it } from 'vitest';
import {
  layoutTrackTicks,
  recentGroupLsns,
  recordPresence,
} from './cluster-parts/segment-track.ts';
import { highlightOpacity } from './columns/change-highlights.ts';
import { featuredRebuild, renderClusterScene } from './columns/cluster-scene.ts';
import { hitTestMessage } from './columns/hit-test-messages.ts';
import { changeKeysOf } from './drawing/change-keys.ts';
import { DEFAULT_DISPLAY_OPTIONS } from './drawing/display-options.ts';
import { formatLsnRangeWithCount, formatShortDuration } from './drawing/quantity-text.ts';
import { idleClusterView } from './fixtures.testkit.ts';
import { layoutCluster, layoutTopologyOf } from './layout/layout.ts';
import { estimateTextWidth } from './measure.testkit.ts';
import { bundleFlights } from './messages/flights.ts';
import { rebuildAnimationAt } from './messages/rebuild-animation.ts';
import { groupFlightsByEdge } from './messages/streams.ts';
import { firstWriteView, pageRebuildView } from './reference-frames.testkit.ts';
import { allStatesView } from './states.testkit.ts';

const view = idleClusterView();
const layout = layoutCluster(
  layoutTopologyOf(view),
  { widthPx: 792, heightPx: 640 },
  { coarsePointer: false, focusGroup: 0 },
);

describe('change highlights', () => {
  it('are keyed by the entities that the notes refer to', () => {
    const keys = changeKeysOf([
      {
        type: 'persisted',
        segment: '0/c',
        host: 'B1',
        first: 1,
        last: 1,
        count: 1,
        sclFrom: 0,
        sclTo: 1,
        diskUs: 120,
      },
      {
        type: 'acked',
        segment: '0/c',
        host: 'B1',
        lsn: 1,
        scl: 1,
        copies: 4,
        members: 6,
        needed: 4,
      },
      { type: 'vdl', from: 0, to: 1 },
    ]);
    expect([...keys]).toEqual(['0/c', 'acked:0/c']);
  });
  it('start at full opacity and fade in simulated time', () => {
    expect(highlightOpacity(view, view.timeUs, 400)).toBe(1);
    expect(highlightOpacity(view, view.timeUs + 200, 400)).toBe(0.5);
    expect(highlightOpacity(view, view.timeUs + 400, 400)).toBe(0);
  });
});

describe('the log track of a segment', () => {
  const group = allStatesView().groups[0]!;
  const behind = group.segments[5]!;
  it('shows the same LSNs for all six segments', () => {
    expect(recentGroupLsns(group, 4)).toEqual([1039, 1040, 1041, 1042]);
  });
  it('distinguishes contiguous records, records beyond a gap and missing records', () => {
    expect([1037, 1038, 1040, 1042].map((lsn) => recordPresence(behind, lsn))).toEqual([
      'solid',
      'missing',
      'ahead',
      'missing',
    ]);
  });
  it('marks a gap, but not a record that is merely late', () => {
    const ticks = layoutTrackTicks(behind, group, 0, 120);
    expect(ticks.filter(({ isGap }) => isGap).map(({ lsn }) => lsn)).toEqual([1038]);
  });
});

describe('hitTestMessage', () => {
  const states = allStatesView();
  const scene = renderClusterScene(
    states,
    states.timeUs,
    layout,
    DEFAULT_DISPLAY_OPTIONS,
    estimateTextWidth,
  );
  it('returns a nearby message, or null if there is none', () => {
    const glyph = scene.front.find(({ id }) => id === '600.glyph');
    if (glyph?.kind !== 'rect') throw new Error('expected a square glyph for a redo message');
    expect(hitTestMessage(scene, states, glyph.x + 6, glyph.y + 6)?.id).toBe('600');
    expect(hitTestMessage(scene, states, -400, -300)).toBeNull();
  });
});

describe('with many messages in flight', () => {
  const many = Array.from({ length: 30 }, (_, k) => ({
    ...firstWriteView().flights[1]!,
    id: k,
    count: 2,
  }));
  it('overlapping messages are drawn as one bundle', () => {
    const options = { ...DEFAULT_DISPLAY_OPTIONS, lod: 1 as const };
    const bundles = bundleFlights(many, layout, view.timeUs, options);
    expect(bundles.map(({ count }) => count)).toEqual([30]);
  });
  it('messages of the followed transaction are never bundled', () => {
    const options = { ...DEFAULT_DISPLAY_OPTIONS, lod: 1 as const, followedTxn: 17 };
    expect(bundleFlights(many, layout, view.timeUs, options)).toHaveLength(30);
  });
  it('messages and records are counted per edge', () => {
    expect(groupFlightsByEdge(many).map(({ messages, records }) => [messages, records])).toEqual([
      [30, 60],
    ]);
  });
  it.each([2, 3] as const)('level of detail %i draws no individual messages', (lod) => {
    const busyView = { ...firstWriteView(), rebuilds: [] };
    const { front } = renderClusterScene(
      busyView,
      busyView.timeUs,
      layout,
      { ...DEFAULT_DISPLAY_OPTIONS, lod },
      estimateTextWidth,
    );
    expect(front.filter(({ role }) => role === 'tail')).toEqual([]);
    expect(front.filter(({ role }) => role === 'flight').length).toBe(
      groupFlightsByEdge(busyView.flights).length,
    );
  });
});

describe('a page rebuild', () => {
  const rebuild = pageRebuildView().rebuilds[0]!;
  it('animates the next record steadily forward and finishes before the next rebuild step', () => {
    const times = Array.from({ length: 40 }, (_, k) => rebuild.startedUs + k * 10);
    const progress = times.map((at) => rebuildAnimationAt(rebuild, at).applyProgress);
    expect(progress[0]).toBe(0);
    expect(progress).toEqual([...progress].sort((a, b) => a - b));
    expect(rebuildAnimationAt(rebuild, rebuild.nextUs).applyProgress).toBe(1);
  });
  it('slides out the base page while it is being read, and is complete when no records are left to apply', () => {
    const reading = { ...rebuild, phase: 'reading base' as const };
    const middle = (reading.startedUs + reading.nextUs) / 2;
    expect(rebuildAnimationAt(reading, middle)).toEqual({
      slideProgress: 0.5,
      applyProgress: 0,
      isComplete: false,
    });
    expect(rebuildAnimationAt({ ...rebuild, left: [] }, rebuild.nextUs).isComplete).toBe(true);
  });
  it('is shown for the read that the user follows, or else for the newest read', () => {
    const other = { ...rebuild, page: 9 };
    const both = { ...view, rebuilds: [rebuild, other] };
    expect(featuredRebuild(both, DEFAULT_DISPLAY_OPTIONS)?.page).toBe(9);
    const followedRead = { instance: 'R1', page: 7 };
    expect(featuredRebuild(both, { ...DEFAULT_DISPLAY_OPTIONS, followedRead })?.page).toBe(7);
  });
});

describe('label formatting', () => {
  it('picks a unit for durations and adds a count to LSN ranges', () => {
    expect([250, 3_400, 12_000_000].map(formatShortDuration)).toEqual(['250 µs', '3.4 ms', '12 s']);
    expect(formatLsnRangeWithCount(1040, 1042, 3)).toBe('1040–1042 ×3');
    expect(formatLsnRangeWithCount(1042, 1042, 1)).toBe('1042');
    expect(formatLsnRangeWithCount(null, null, 1)).toBe('');
  });
});
