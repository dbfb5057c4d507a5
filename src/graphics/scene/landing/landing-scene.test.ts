import { describe, expect, it } from 'vitest';
import { createPlayer, DEFAULT_PLAYER_HOOKS } from '../../../app/player/create-player.ts';
import { FakeFrames } from '../../../app/player/player.testkit.ts';
import { LifecycleTracker } from '../../../app/selectors/lifecycle-tracker.ts';
import { createLandingRun } from '../../../scenario/landing-run.ts';
import { findPreset } from '../../../scenario/presets.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { millis } from '../../../sim/engine/time.ts';
import { deriveLandingState } from '../../../web/landing/landing-state.ts';
import type { DisplayItem, Point, Rect, Scene } from '../drawing/display-list.ts';
import { contains, insetRect, overlaps } from '../drawing/geometry.ts';
import { estimateTextWidth } from '../measure.testkit.ts';
import { diffScenes, findThemeMismatches, serializeScene } from '../scene-snapshot.testkit.ts';
import type { Theme } from '../theme/palettes.ts';
import type { LandingMoment } from './landing-moment.ts';
import { createLandingScene } from './landing-scene.ts';
import { layoutLanding } from './layout.ts';

const PHONE = [390, 844] as const;
const SCREEN = [1280, 720] as const;

/**
 * Returns the moment `ms` milliseconds into a run, with the acts applied in order starting at 3 ms.
 */
function momentAt(
  ms: number,
  acts: readonly Act[] = [],
  run: Run = createLandingRun(),
  showsPage = false,
): LandingMoment {
  const interventions = acts.map((act, i) => ({ at: { timeUs: millis(3) + i, n: 0 }, act }));
  const { player } = createPlayer(
    new FakeFrames(),
    { ...run, interventions },
    DEFAULT_PLAYER_HOOKS,
  );
  player.seek({ timeUs: millis(ms), n: 0 });
  const lifecycles = new LifecycleTracker(player).current();
  return deriveLandingState(player.view(), lifecycles, null, {
    page: showsPage ? lifecycles.page : null,
    selectedLsn: null,
  }).moment;
}

function sceneOf(
  moment: LandingMoment,
  [widthPx, heightPx]: readonly [number, number],
  theme: Theme = 'dark',
): Scene {
  const displayOptions = { theme, shownUs: moment.view.timeUs, rateUs: 500, reducedMotion: false };
  return createLandingScene(estimateTextWidth).frame(
    moment,
    layoutLanding(widthPx, heightPx),
    displayOptions,
  ).scene;
}

const writing = momentAt(3.5);

/** One act for each kind of storage node fault. */
const NODE_FAULTS: readonly Act[] = [
  { op: 'lose', target: 'A1' },
  { op: 'patch', target: 'A2' },
  { op: 'crash', target: 'B1' },
  { op: 'isolate', target: 'B2', on: true },
  { op: 'slow', target: 'C1', on: true },
];

const MOMENTS = {
  'a page read': momentAt(9, [], createLandingRun(), true),
  'unavailable nodes': momentAt(3.5, NODE_FAULTS),
  'a writer that is down': momentAt(3.5, [{ op: 'crash', target: 'W' }]),
  'three copies': momentAt(3.5, [], {
    ...createLandingRun(),
    scenario: {
      ...createLandingRun().scenario,
      config: { ...createLandingRun().scenario.config, quorumModel: '2/3' },
    },
  }),
  'extra storage nodes': momentAt(9, [{ op: 'crash', target: 'A4' }], {
    ...createLandingRun(),
    scenario: findPreset('busy') ?? createLandingRun().scenario,
  }),
};

describe('the landing scene', () => {
  it.each([[PHONE], [SCREEN]])('matches the snapshot in the middle of a write at %j', (size) => {
    expect(serializeScene(sceneOf(writing, size))).toMatchSnapshot();
  });

  it.each(Object.entries(MOMENTS))(
    'with %s matches the snapshot of its differences from a normal write',
    (_, moment) => {
      expect(diffScenes(sceneOf(writing, SCREEN), sceneOf(moment, SCREEN))).toMatchSnapshot();
    },
  );

  it.each([[PHONE], [SCREEN]])(
    'keeps each message label clear of the nodes and near its message at %j',
    (size) => {
      const { cards, seats } = layoutLanding(size[0], size[1]);
      const frames = Array.from(
        { length: 16 },
        (_, k) => sceneOf(momentAt(2.6 + k / 10), size).front,
      );
      for (const front of frames)
        for (const tag of front.filter((item) => item.id.endsWith('.tag')) as (DisplayItem &
          Rect)[]) {
          expect(
            [...cards, seats.A.box, seats.B.box].filter((node) => overlaps(node, tag)),
          ).toEqual([]);
          const mark = front.find((item) => item.of === tag.of && 'x' in item);
          expect(mark !== tag && contains(insetRect(tag, -24), mark as Point)).toBe(true);
        }
      const texts = frames.flat().flatMap((item) => (item.kind === 'text' ? item.text : []));
      expect(new Set(texts)).toEqual(new Set(['ack', 'redo record']));
    },
  );

  it('shows less detail for unavailable nodes on a phone', () => {
    const faulted = MOMENTS['unavailable nodes'];
    expect(diffScenes(sceneOf(writing, PHONE), sceneOf(faulted, PHONE))).toMatchSnapshot();
  });

  it.each(Object.entries(MOMENTS))('with %s has the same items in the light theme', (_, moment) => {
    expect(findThemeMismatches(sceneOf(moment, SCREEN), sceneOf(moment, SCREEN, 'light'))).toEqual(
      [],
    );
  });
});
