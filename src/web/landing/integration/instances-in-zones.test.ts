import { describe, expect, it } from 'vitest';
import { createPlayer, DEFAULT_PLAYER_HOOKS } from '../../../app/player/create-player.ts';
import { FakeFrames } from '../../../app/player/player.testkit.ts';
import { LifecycleTracker } from '../../../app/selectors/lifecycle-tracker.ts';
import type { DisplayItem, Rect } from '../../../graphics/scene/drawing/display-list.ts';
import {
  contains,
  encloses,
  insetRect,
  overlaps,
  rect,
} from '../../../graphics/scene/drawing/geometry.ts';
import { pointOnRoute } from '../../../graphics/scene/drawing/route.ts';
import { placeComponents } from '../../../graphics/scene/landing/components.ts';
import { routeForFlight } from '../../../graphics/scene/landing/flights.ts';
import type { LandingMoment } from '../../../graphics/scene/landing/landing-moment.ts';
import {
  buildLandingRoutes,
  hostsInSlotOrder,
} from '../../../graphics/scene/landing/landing-scene.ts';
import { type LandingLayout, layoutLanding } from '../../../graphics/scene/landing/layout.ts';
import { isInsideZone } from '../../../graphics/scene/landing/zones.ts';
import { createQuestionViewport } from '../../../graphics/scene/lesson-diagrams/question-viewport.ts';
import { layoutSixNodes } from '../../../graphics/scene/lesson-diagrams/six-node-layout.ts';
import { estimateTextWidth } from '../../../graphics/scene/measure.testkit.ts';
import { sceneColors } from '../../../graphics/scene/theme/scene-colors.ts';
import { createLandingRun } from '../../../scenario/landing-run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import type { Az } from '../../../sim/aurora/volume/topology.ts';
import { millis } from '../../../sim/engine/time.ts';
import { findNodeOrInstance } from '../../../status/components/nodes.ts';
import { embedCaptionHeight } from '../../embed/embed-chrome.ts';
import { deriveLandingState } from '../landing-state.ts';
import { createLandingPicture } from '../picture.ts';

/** Returns the moment at `ms` in a run with fast failure detection. The acts happen at 2.4 ms. */
function momentAt(ms: number, acts: readonly Act[] = [], settings: Partial<ClusterConfig> = {}) {
  const { scenario, seed } = createLandingRun();
  const detection = { ...scenario.config.detection, heartbeatUs: 5_000, instanceUs: 20_000 };
  const run = {
    seed,
    scenario: { ...scenario, config: { ...scenario.config, detection, ...settings } },
    interventions: acts.map((act, k) => ({ at: { timeUs: 2_400 + k, n: 0 }, act })),
  };
  const { player } = createPlayer(new FakeFrames(), run, DEFAULT_PLAYER_HOOKS);
  player.seek({ timeUs: millis(ms), n: 0 });
  const lifecycles = new LifecycleTracker(player).current();
  return deriveLandingState(player.view(), lifecycles, null, { page: null, selectedLsn: null })
    .moment;
}

const DESKTOP = layoutLanding(1_440, 900);

function pictureOf(moment: LandingMoment, layout = DESKTOP) {
  const options = {
    theme: 'light',
    shownUs: moment.view.timeUs,
    rateUs: 500,
    reducedMotion: true,
  } as const;
  const picture = createLandingPicture(estimateTextWidth)(moment, layout, options);
  return { ...picture, item: (id: string) => picture.scene.actors.find((each) => each.id === id) };
}

const kill = (target: string): Act => ({ op: 'crash', target });
const ZONE_A: Act = { op: 'crash-zone', az: 'A' };

const MOMENTS = {
  healthy: momentAt(3.5),
  'AZ A down': momentAt(3.5, [ZONE_A]),
  'a writer in AZ B': momentAt(150, [ZONE_A]),
  'a writer in AZ C': momentAt(150, [kill('R1'), kill('W')], { replicas: 2 }),
  'a new writer': momentAt(150, [kill('W')], { replicas: 0 }),
  'a large cluster': momentAt(3.5, [], { replicas: 15, hostsPerZone: 4 }),
};

const WINDOWS = [
  [1_920, 1_080],
  [1_440, 900],
  [1_280, 720],
  [1_024, 600],
  [768, 1_024],
  [600, 800],
  [390, 844],
  [390, 664],
  [360, 640],
] as const;
const SMALL_WINDOWS = [
  [320, 568],
  [844, 390],
  [667, 375],
] as const;
const EMBEDS = [
  [720, 480],
  [640, 360],
  [560, 420],
  [360, 480],
] as const;

type NamedLayout = readonly [name: string, layout: LandingLayout];
const LAYOUTS: readonly NamedLayout[] = [
  ...[...WINDOWS, ...SMALL_WINDOWS].map(
    ([w, h]): NamedLayout => [`a ${w} × ${h} window`, layoutLanding(w, h)],
  ),
  ...EMBEDS.flatMap(([w, h]) =>
    (['picture', 'controls'] as const).map(
      (show): NamedLayout => [
        `a ${w} × ${h} embed with ${show}`,
        layoutLanding(w, h, embedCaptionHeight(show)(w, h)),
      ],
    ),
  ),
  ...WINDOWS.flatMap(([w, h]) =>
    (['below', 'projector'] as const).map(
      (caption): NamedLayout => [
        `a ${w} × ${h} question (${caption})`,
        layoutSixNodes(createQuestionViewport(w, h, caption)),
      ],
    ),
  ),
];

type NamedRect = Rect & { readonly id: string };

function textBounds(item: DisplayItem): readonly NamedRect[] {
  if (item.kind !== 'text') return [];
  const { id, x, y, w, size, align } = item;
  return [
    {
      id,
      ...rect(x - w * { left: 0, center: 0.5, right: 1 }[align], y - size * 0.7, w, size * 0.7),
    },
  ];
}

const collisions = (boxes: readonly NamedRect[]): readonly string[] =>
  boxes.flatMap((a, k) =>
    boxes
      .slice(0, k)
      .flatMap((b) => (overlaps(insetRect(a, 0.01), b) ? `${a.id} overlaps ${b.id}` : [])),
  );

function layoutProblems(moment: LandingMoment, layout: LandingLayout): readonly string[] {
  const { scene, hitTargets } = pictureOf(moment, layout);
  const texts = scene.actors.flatMap(textBounds);
  const screen = rect(0, 0, layout.widthPx, layout.captionY);
  const misplaced = placeComponents(moment, hostsInSlotOrder(moment), layout).flatMap(
    ({ id, box }) => {
      const az = findNodeOrInstance(moment.view, id)?.az ?? (id as Az);
      const cut = texts.filter((text) => overlaps(text, box) && !encloses(box, text));
      return [
        ...(isInsideZone(box, az, layout) ? [] : [`${id} is outside its AZ`]),
        ...(encloses(screen, box) ? [] : [`${id} is off screen`]),
        ...cut.map((text) => `${text.id} crosses the edge of ${id}`),
      ];
    },
  );
  return [...misplaced, ...collisions(hitTargets), ...collisions(texts)];
}

it.each(LAYOUTS)('keeps everything inside its AZ, without overlaps, in %s', (_, layout) => {
  const problems = Object.values(MOMENTS).flatMap((moment) => layoutProblems(moment, layout));
  expect([...new Set(problems)]).toEqual([]);
});

it.each(Object.entries(MOMENTS))('offers and describes every instance: %s', (_, moment) => {
  const { hitTargets, description } = pictureOf(moment);
  for (const { id, az } of moment.view.instances) {
    expect(hitTargets.map((target) => target.id)).toContain(id);
    expect(description).toContain(`${id} in AZ ${az}`);
  }
});

it.each([
  ['healthy', 'A', 'Writer'],
  ['a writer in AZ B', 'B', 'Writer R1'],
  ['a writer in AZ C', 'C', 'Writer R2'],
] as const)('attaches the client to the writer: %s', (name, az, text) => {
  const { item } = pictureOf(MOMENTS[name]);
  expect(item('writer-name')).toMatchObject({ text });
  expect(item('client')).toMatchObject(DESKTOP.seats[az].client);
});

it.each([
  ['recovery', 'W', 'C1'],
  ['recovery-answer', 'A2', 'W'],
  ['page-request', 'R1', 'A1'],
  ['page', 'B2', 'R1'],
] as const)('moves a %s message from %s to %s', (kind, fromHost, toHost) => {
  const moment = MOMENTS.healthy;
  const hosts = hostsInSlotOrder(moment);
  const [sample] = moment.view.flights;
  const directed =
    sample &&
    routeForFlight(
      { ...sample, kind, fromHost, toHost },
      moment,
      hosts,
      buildLandingRoutes(DESKTOP),
      DESKTOP,
    );
  if (!directed) throw new Error('the message is not drawn');
  const ends = (directed.isReversed ? [1, 0] : [0, 1]).map(
    (fraction) =>
      placeComponents(moment, hosts, DESKTOP).find(({ box }) =>
        contains(insetRect(box, -1), pointOnRoute(directed.route, fraction)),
      )?.id,
  );
  expect(ends).toEqual([fromHost, toHost]);
});

it('says that an AZ is down, in its label and in the description', () => {
  const { item, description } = pictureOf(MOMENTS['AZ A down']);
  expect(item('zone:A.state')).toMatchObject({ text: 'is down' });
  expect(description).toContain('Availability Zone A is down. Writer W in AZ A: down.');
});

it('fills as many sectors as it counts after nodes that acknowledged have failed', () => {
  const { scene, item } = pictureOf(momentAt(2.45, [ZONE_A]));
  const filled = scene.actors.filter(
    (each) => each.role === 'sector' && 'fill' in each && each.fill === sceneColors('light').ack,
  );
  expect(item('count')).toMatchObject({ text: String(filled.length) });
});

describe('the client of a dead writer', () => {
  it('has no check while the last reply is in flight', () => {
    const moment = momentAt(2.402, [kill('W')]);
    const replies = moment.view.flights.filter(({ kind }) => kind === 'reply');
    expect(replies).toHaveLength(1);
    expect(pictureOf(moment).scene.front.map(({ of }) => of)).not.toContain(`${replies[0]?.id}`);
  });

  it.each([
    [false, 'no writer'],
    [true, 'committed'],
  ])('has no check after the last commit (stepping: %s)', (stepping, text) => {
    const { item } = pictureOf({ ...MOMENTS['AZ A down'], write: momentAt(2.6).write, stepping });
    expect(item('heard')).toBeUndefined();
    expect(item('news')).toMatchObject({ text: expect.stringContaining(text) });
  });

  it('shows its error with a cross', () => {
    const { item } = pictureOf({ ...MOMENTS['AZ A down'], clientError: 'error: connection lost' });
    expect(item('failed')).toBeDefined();
    expect(item('news')).toMatchObject({ text: 'error: connection lost' });
  });
});
