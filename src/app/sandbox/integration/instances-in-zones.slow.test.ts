import { describe, expect, it } from 'vitest';
import { deriveClusterModel } from '../../../analysis/cluster/cluster-model.ts';
import type { ClusterModel } from '../../../analysis/cluster/model.ts';
import type { ClusterSource } from '../../../analysis/cluster/options.ts';
import { createClusterRenderer } from '../../../graphics/scene/cluster/cluster-picture.ts';
import type { ClusterViewport } from '../../../graphics/scene/cluster/display.ts';
import { clusterViewportIn } from '../../../graphics/scene/cluster/viewport.ts';
import type { DisplayItem, Rect } from '../../../graphics/scene/drawing/display-list.ts';
import { encloses, insetRect, overlaps, rect } from '../../../graphics/scene/drawing/geometry.ts';
import { estimateTextWidth } from '../../../graphics/scene/measure.testkit.ts';
import { sceneColors } from '../../../graphics/scene/theme/scene-colors.ts';
import { createSixCopiesRun } from '../../../scenario/six-copies-run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import { millis } from '../../../sim/engine/time.ts';
import { createPlayer } from '../../player/create-player.ts';
import { FakeFrames } from '../../player/player.testkit.ts';
import { pictureOf, viewportInEmbed, viewportInWindow } from '../picture.testkit.ts';
import { deriveSandboxState } from '../sandbox-state.ts';
import { driveSandbox } from '../stepping.testkit.ts';

/** Returns the moment at `ms` in a run with fast failure detection. The acts happen at 2.4 ms. */
function momentAt(ms: number, acts: readonly Act[] = [], settings: Partial<ClusterConfig> = {}) {
  const { scenario, seed } = createSixCopiesRun();
  const detection = { ...scenario.config.detection, heartbeatUs: 5_000, instanceUs: 20_000 };
  const run = {
    seed,
    scenario: { ...scenario, config: { ...scenario.config, detection, ...settings } },
    interventions: acts.map((act, k) => ({ at: { timeUs: 2_400 + k, n: 0 }, act })),
  };
  const { player } = createPlayer(new FakeFrames(), run);
  player.seek({ timeUs: millis(ms), n: 0 });
  return deriveSandboxState(player);
}

const DESKTOP = viewportInWindow(1_440, 900);

function render(model: ClusterModel, shownUs: number, viewport = DESKTOP) {
  const display = { theme: 'light', shownUs, rateUs: 500, reducedMotion: false } as const;
  return createClusterRenderer(estimateTextWidth)(model, viewport, display);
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

type NamedLayout = readonly [name: string, layout: ClusterViewport];
const LAYOUTS: readonly NamedLayout[] = [
  ...[...WINDOWS, ...SMALL_WINDOWS].map(
    ([w, h]): NamedLayout => [`a ${w} × ${h} window`, viewportInWindow(w, h)],
  ),
  ...EMBEDS.flatMap(([w, h]) =>
    (['picture', 'controls'] as const).map(
      (show): NamedLayout => [
        `a ${w} × ${h} embed with ${show}`,
        show === 'picture'
          ? clusterViewportIn({ widthPx: w, heightPx: h - 36 })
          : viewportInEmbed(w, h),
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

function layoutProblems(moment: ClusterSource, layout: ClusterViewport): readonly string[] {
  const { scene, hitTargets, boxes } = render(
    deriveClusterModel(moment, { showsSpares: true }),
    moment.view.timeUs,
    layout,
  );
  const texts = scene.actors.flatMap(textBounds);
  const screen = rect(0, 0, layout.widthPx, layout.heightPx);
  const misplaced = [...moment.view.hosts, ...moment.view.instances].flatMap(({ id, az }) => {
    const [box, band] = [boxes[id], boxes[`zone:${az}`]];
    if (!box || !band) return `${id} is not drawn`;
    const cut = texts.filter((text) => text.id.startsWith(`${id}.`) && !encloses(box, text));
    return [
      ...(encloses(band, insetRect(box, 0.01)) ? [] : [`${id} is outside its AZ`]),
      ...(encloses(screen, box) ? [] : [`${id} is off screen`]),
      ...cut.map((text) => `${text.id} crosses the edge of ${id}`),
    ];
  });
  // An instance's magnifier lies on its card.
  const powerTargets = hitTargets.filter(({ action }) => action);
  return [...misplaced, ...collisions(powerTargets), ...collisions(texts)];
}

it.each(LAYOUTS)('keeps everything inside its AZ, without overlaps, in %s', (_, layout) => {
  const problems = Object.values(MOMENTS).flatMap((moment) => layoutProblems(moment, layout));
  expect([...new Set(problems)]).toEqual([]);
});

it.each(Object.entries(MOMENTS))(
  'describes every instance, and offers those with a card: %s',
  (_, moment) => {
    const { hitTargets, description, texts } = pictureOf(moment);
    for (const { id, az } of moment.view.instances) {
      const hasCard = texts.some((text) => text.id === `${id}.name`);
      expect(hitTargets.some((target) => target.id === id)).toBe(hasCard);
      expect(description).toMatch(new RegExp(`\\b${id}\\)? in AZ ${az}`));
    }
  },
);

it.each([
  ['healthy', 'W', 'Writer'],
  ['a writer in AZ B', 'R1', 'Writer was R1'],
  ['a writer in AZ C', 'R2', 'Writer was R2'],
] as const)('attaches the client to the writer: %s', (name, id, text) => {
  const picture = pictureOf(MOMENTS[name]);
  expect(`${picture.text(`${id}.name`)} ${picture.text(`${id}.alias`)}`.trim()).toBe(text);
  expect(picture.model.client).toMatchObject({ instanceId: id, isConnected: true });
});

it.each([
  ['recovery', 'W', 'C1'],
  ['recovery-answer', 'A2', 'W'],
  ['page-request', 'R1', 'A1'],
  ['page', 'B2', 'R1'],
] as const)('moves a %s message from %s to %s', (kind, fromHost, toHost) => {
  const model = deriveClusterModel(MOMENTS.healthy);
  const flight = { ...model.flights[0]!, kind, fromHost, toHost };
  const ends = [flight.sentUs, flight.dueUs - 1].map((shownUs) => {
    const { messages, boxes } = render({ ...model, flights: [flight] }, shownUs);
    return [fromHost, toHost].find((id) =>
      overlaps(insetRect(boxes[id]!, -17), messages()[0]!.drawn),
    );
  });
  expect(ends).toEqual([fromHost, toHost]);
});

it('draws no shape of negative size in an iframe of the default size', () => {
  const { items } = pictureOf(MOMENTS.healthy, clusterViewportIn({ widthPx: 300, heightPx: 110 }));
  const isNegative = (item: DisplayItem): boolean =>
    Object.entries(item).some(([key, value]) => /^(w|h|r|radius)$/.test(key) && value < 0);
  expect(items.filter(isNegative)).toEqual([]);
});

it('says that an AZ is down, in its label and in the description', () => {
  const { text, description } = pictureOf(MOMENTS['AZ A down']);
  expect(text('zone:A.state')).toBe('down');
  expect(description).toContain('Availability Zone A is down. Writer W in AZ A: down.');
});

it('fills as many sectors as it counts after nodes that acknowledged have failed', () => {
  const { items, text } = pictureOf(momentAt(2.45, [kill('A1'), kill('A2')]));
  const filled = items.filter(
    (each) =>
      each.id.endsWith('.sector') && 'fill' in each && each.fill === sceneColors('light').ack,
  );
  expect(text('seat:.count')).toBe(String(filled.length));
});

describe('the client of a dead writer', () => {
  it('has no check while the last reply is in flight', () => {
    const moment = momentAt(2.402, [kill('W')]);
    const replies = moment.view.flights.filter(({ kind }) => kind === 'reply');
    expect(replies).toHaveLength(1);
    expect(pictureOf(moment).items.map(({ id }) => id)).not.toContain(`${replies[0]?.id}.check`);
  });

  it.each([
    [null, 'no writer'],
    ['write', 'committed'],
  ] as const)('has no check after the last commit (follows: %s)', (follows, text) => {
    const moment = { ...MOMENTS['AZ A down'], write: momentAt(2.6).write };
    const { client } = deriveClusterModel(moment, { follows });
    expect(client?.state).not.toBe('committed');
    expect(client?.wordings.at(-1)).toBe(text);
  });

  it('shows its error', async () => {
    const screen = driveSandbox();
    await screen.press(2);
    await screen.click('W');
    await screen.press();
    const { model, description } = pictureOf(screen.presenter.screen());
    expect(model.client?.state).toBe('failed');
    expect(description).toContain('You: connection lost');
  });
});
