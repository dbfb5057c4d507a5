import { describe, expect, it } from 'vitest';
import { deriveAuroraHalf } from '../../../analysis/compare/clusters/aurora-half.ts';
import type { TwoClustersModel } from '../../../analysis/compare/clusters/model.ts';
import { deriveSandboxState } from '../../../app/sandbox/sandbox-state.ts';
import { sendWord } from '../../../app/stepper/send-word.ts';
import { NARROW_VIEWS, type NarrowView } from '../../../graphics/scene/compare/clusters/layout.ts';
import { TwoClustersPainter } from '../../../graphics/scene/compare/clusters/two-clusters.ts';
import type { Scene, TextItem } from '../../../graphics/scene/drawing/display-list.ts';
import { contains, overlaps } from '../../../graphics/scene/drawing/geometry.ts';
import type { PictureSize } from '../../../graphics/scene/drawing/picture.ts';
import {
  findIllegibleTexts,
  sceneItems,
  sceneTexts,
  testViewport,
  textBounds,
} from '../../../graphics/scene/texts.testkit.ts';
import { addInstanceAct } from '../../../scenario/acts/click-action.ts';
import { BURST_US, burstAct } from '../../../scenario/compare/burst.ts';
import { createTerabyteRun } from '../../../scenario/terabyte-run.ts';
import { millis, seconds } from '../../../sim/engine/time.ts';
import { buildReplicaView } from '../../../sim/mysql/replica-view.ts';
import { openTwoClusters, type TwoClusters } from './driver.testkit.ts';

const PHONE = { widthPx: 393, heightPx: 320 };
/** The lag track and the burst's controls leave a phone only this much. */
const LOW_PHONE = { widthPx: 393, heightPx: 270 };
/** The picture in windows of 1920 × 911, 1536 × 695 and 393 × 659, above the lag track. */
const SIZES = [
  { widthPx: 1_488, heightPx: 710 },
  { widthPx: 1_167, heightPx: 505 },
  PHONE,
  LOW_PHONE,
];

function drawAt(
  view: TwoClusters,
  size: PictureSize,
  shown: NarrowView,
  race: Partial<TwoClustersModel> = {},
) {
  return new TwoClustersPainter(testViewport(size)).frame(
    { ...view.read().model, ...race },
    shown,
    {
      theme: 'dark',
      shownUs: view.player.shownUs(),
      rateUs: 500,
      reducedMotion: true,
    },
  );
}

const textOf = (scene: Scene, id: string) =>
  sceneItems(scene).find((each): each is TextItem => each.id === id && each.kind === 'text')?.text;

/** Returns the texts of a machine that leave its card. */
const findSpilledTexts = (scene: Scene): readonly string[] =>
  sceneItems(scene).flatMap((item) => {
    const card = scene.actors.find(({ id }) => id === `${item.of}.plate`);
    if (item.kind !== 'text' || card?.kind !== 'rect' || !/C$/.test(item.of ?? '')) return [];
    const { x, y, w } = textBounds(item);
    return contains(card, { x, y }) && contains(card, { x: x + w, y }) ? [] : item.text;
  });

function expectLegible(view: TwoClusters, race: Partial<TwoClustersModel> = {}): void {
  for (const size of SIZES)
    for (const shown of size.widthPx === PHONE.widthPx ? NARROW_VIEWS : (['mysql'] as const)) {
      const { scene, hitTargets } = drawAt(view, size, shown, race);
      // Messages pass over the cards.
      const still = { ...scene, front: [] };
      const cards = hitTargets.filter(({ id }) => /^(mysql|ebs|mirror)[ABC]$/.test(id));
      const problems = [
        ...findIllegibleTexts(still),
        ...findSpilledTexts(still),
        ...cards.flatMap((a, k) =>
          cards.slice(k + 1).flatMap((b) => (overlaps(a, b) ? `${a.id} | ${b.id}` : [])),
        ),
      ];
      expect(problems, `${shown} at ${size.widthPx} px`).toEqual([]);
    }
}

async function openWithReplicas(waitUs: number) {
  const view = await openTwoClusters();
  view.click('mysqlC');
  view.wait(waitUs);
  return view;
}

describe('zone C', () => {
  it('offers the same replica on both halves, with a target that a finger can hit', async () => {
    const view = await openTwoClusters();
    expect(view.actionOf('add:replica')?.act).toMatchObject({ az: 'C', mysqlReplica: true });
    expect(view.actionOf('mysqlC')).toEqual(view.actionOf('add:replica'));
    for (const shown of ['aurora', 'mysql'] as const) {
      const offer = drawAt(view, PHONE, shown).hitTargets.find(({ name }) =>
        name.startsWith('Add'),
      );
      expect(offer?.h).toBeGreaterThanOrEqual(44);
    }
    expectLegible(view);
    view.click('add:replica');
    expect(view.draw().hitTargets.filter(({ name }) => name.startsWith('Add'))).toEqual([]);
    view.player.undo();
    expect(view.read().model.mysql.replica).toBeNull();
  });

  it('says why no replica can start while the zone is down', async () => {
    const view = await openTwoClusters();
    view.click('C');
    expect(view.actionOf('mysqlC')).toMatchObject({
      act: null,
      reason: expect.stringContaining('Zone C'),
    });
  });

  it('offers none at 1 TB, and says where to get one', async () => {
    const { hitTargets, scene } = (await openTwoClusters(createTerabyteRun())).draw();
    expect(hitTargets.filter(({ name }) => name.startsWith('Add'))).toEqual([]);
    expect(textOf(scene, 'mysql:C.line-0')).toContain('10 GB');
  });
});

it('shows that MySQL’s replica copies the data, and Aurora’s does not', async () => {
  const view = await openWithReplicas(seconds(1));
  expect(textOf(view.draw().scene, 'mysqlC.activity')).toBe('is starting up');
  expectLegible(view);
  view.wait(seconds(10.5));
  const { scene, description } = view.draw();
  expect(textOf(scene, 'ebsC.copy-size')).toBe('4 of 10 GB');
  expect(textOf(scene, 'R2.state')).toBe('copied nothing');
  expect(textOf(scene, 'mysqlA.state')).toBe('takes all writes');
  expect(description).toMatch(/has 4 of 10 GB\..* R2 is 0\.\d\sms behind/);
  const wire = scene.actors.find(({ id }) => id === 'copy.wire');
  const [x = 0, y = 0] = wire?.kind === 'poly' ? wire.points : [];
  const source = view.draw().hitTargets.find(({ id }) => id === 'ebsA')!;
  expect(contains(source, { x: x - 1, y })).toBe(true);
  expectLegible(view);
  view.click('mysqlA');
  view.wait(seconds(1));
  expect(textOf(view.draw().scene, 'mysqlC.activity')).toContain('paused');
  expect(view.draw().scene.actors.some(({ of }) => of === 'copy')).toBe(false);
  expectLegible(view);
});

it('draws the queue that the replica really has, and the word in it', async () => {
  const view = await openWithReplicas(seconds(26));
  expectLegible(view);
  view.player.executeAct(burstAct(1_500, 1));
  view.wait(BURST_US);
  await sendWord(view.player, 'hello', null);
  view.wait(millis(60));
  const { waiting, applying } = buildReplicaView(view.mirrored.timeline!.kernel)!;
  const ahead = waiting.findIndex(({ rows }) =>
    rows.some(({ row }) => row?.values.includes('hello')),
  );
  expect(ahead).toBeGreaterThan(100);
  const race = {
    word: 'hello',
    answers: {
      aurora: { value: 'hello', isStale: false },
      mysql: { value: 'book', isStale: true },
    },
  };
  for (const size of SIZES) {
    const { scene, description } = drawAt(view, size, 'replicas', race);
    expect(textOf(scene, 'mysqlC.state')).toMatch(new RegExp(`^${waiting.length} queued`));
    expect(textOf(scene, 'mysqlC.word-value')).toContain('hello');
    expect(textOf(scene, 'ebsC.page-value')).not.toContain('hello');
    expect(textOf(scene, 'mysqlC.lag')).toMatch(/^\d{3}\sms/);
    expect(textOf(scene, 'mysqlC.answer')).toContain('book');
    expect(textOf(scene, 'R2.state')).toContain('hello');
    expect(scene.actors.filter(({ id }) => id.startsWith('mysqlC.applier-'))).toHaveLength(1);
    expect(description).toContain(`“hello” waits behind ${ahead + applying.length} writes`);
  }
  expectLegible(view, race);
  const { scene: wide } = drawAt(view, SIZES[1]!, 'mysql', race);
  expect(textOf(wide, 'mysqlC.state')).toMatch(/queued, 1 (waits for disk|applying)$/);
  expect(view.draw().description).toContain(`${waiting.length} queued, 1 waits for disk`);
  const { scene: low } = drawAt(view, LOW_PHONE, 'mysql', race);
  for (const id of ['mysqlA.page', 'ebsA.record', 'ebsB.page', 'mysqlC.word', 'mirrorC.page'])
    expect(textOf(low, `${id}-value`), id).toMatch(/hello|book/);
  view.wait(seconds(2));
  const { scene } = view.draw();
  expect(textOf(scene, 'mysqlC.page-value')).toBe('“hello”');
  expect(textOf(scene, 'mysqlC.queue-empty')).toBe('no queue');
});

it.each([
  ['mysqlC', { op: 'crash', target: 'R2' }, /^down$/],
  ['ebsC', { op: 'crash', target: 'C1' }, /stalled|disk is down/],
  ['mirrorC', { op: 'crash', target: 'C2' }, /stalled|disk is down/],
  ['mysql:C', { op: 'crash-zone', az: 'C' }, /^down$/],
])('applies a click on %s to both sides', async (id, act, state) => {
  const view = await openWithReplicas(seconds(25));
  view.click(id);
  expect(view.player.run().interventions.at(-1)?.act).toEqual(act);
  view.wait(millis(300));
  expect(textOf(view.draw().scene, 'mysqlC.state')).toMatch(state);
  expect(view.read().model.auroraOnly).toBeNull();
  expectLegible(view);
  view.click(id);
  view.wait(seconds(3));
  expect(view.read().model.mysql.replica).toMatchObject({ activity: null, queue: { waiting: 0 } });
});

it('lets a phone reach each side, and kill what it shows of both replicas', async () => {
  const view = await openWithReplicas(seconds(4));
  const { hitTargets, scene } = drawAt(view, PHONE, 'replicas');
  expect(hitTargets.map(({ id }) => id)).toEqual([
    ...['side:aurora', 'side:replicas', 'side:mysql'],
    ...['W', 'R2', 'mysqlA', 'ebsA', 'mysqlC', 'ebsC', 'mirrorC'],
  ]);
  expect(hitTargets.filter(({ w, h }) => Math.min(w, h) < 44)).toEqual([]);
  expect(sceneTexts(scene)).toEqual(expect.arrayContaining(['copied nothing', 'a full copy']));
});

it('fits all of Aurora’s replicas', async () => {
  const view = await openWithReplicas(millis(1));
  for (const az of 'ABCABCABCABCA') view.player.executeAct(addInstanceAct(az as 'A'));
  view.wait(seconds(4));
  expect(view.read().model.aurora.zones.flatMap(({ instances }) => instances)).toHaveLength(16);
  expectLegible(view);
});

it('shows the same replicas in an export, without their controls', async () => {
  const view = await openWithReplicas(seconds(5));
  const { scene } = new TwoClustersPainter({ ...testViewport(SIZES[1]), isExport: true }).frame(
    view.read().model,
    'mysql',
    { theme: 'light', shownUs: view.player.shownUs(), rateUs: 500, reducedMotion: true },
  );
  expect(sceneTexts(scene)).toEqual(
    expect.arrayContaining(['copied nothing', 'a full copy of all 10 GB']),
  );
  expect(scene.actors.filter(({ id }) => id.endsWith('.power'))).toEqual([]);
});

it('shows a slow replica as slow, and a restarted one as catching up', async () => {
  const view = await openWithReplicas(seconds(25));
  view.player.executeAct({ op: 'slow', target: 'R2', on: true });
  view.wait(millis(1));
  expect(textOf(view.draw().scene, 'mysqlC.state')).toBe('slow');
  view.player.undo();
  view.click('mysqlC');
  view.wait(seconds(10));
  view.click('mysqlC');
  const shown = Array.from({ length: 60 }, () => {
    view.wait(millis(10));
    return textOf(view.draw().scene, 'mysqlC.state')?.split(':')[0];
  });
  expect([...new Set(shown)].slice(0, 2)).toEqual(['answers no reads yet', 'catching up']);
});

it('stays legible in a burst that plays too fast to follow one row', async () => {
  const view = await openWithReplicas(seconds(25));
  view.player.executeAct(burstAct(1_500, 4));
  view.wait(millis(200));
  const state = deriveSandboxState(view.player);
  const { model: aurora, followed } = deriveAuroraHalf(state, { lsnsPerColumn: 20 }, 'R2');
  expect(followed).toBeNull();
  expectLegible(view, { aurora });
  const { scene } = drawAt(view, SIZES[1]!, 'mysql', { aurora });
  expect(textOf(scene, 'shared:R2.no-disk-1')).toBe('no disk');
  expect(scene.actors.filter(({ id }) => id.startsWith('mysqlC.applier-'))).toHaveLength(4);
});

it('shows each commit wait for the replica’s disk, and then for its mirror', async () => {
  const view = await openWithReplicas(seconds(25));
  await sendWord(view.player, 'hello', null);
  const places = Array.from({ length: 250 }, () => {
    view.wait(100);
    const { flights, queue } = view.read().model.mysql.replica!;
    const flight = flights.find(({ kind }) => kind === 'redo');
    if (!flight || queue.marked?.value !== 'hello') return [];
    const { scene } = view.draw();
    expect(scene.front.some(({ of }) => of === `replica-block:${flight.id}`)).toBe(true);
    expect(textOf(scene, 'mysqlC.state')).toMatch(/waits for its disk$/);
    return [flight.to];
  });
  expect([...new Set(places.flat())]).toEqual(['ebsC', 'mirrorC']);
  expect(textOf(view.draw().scene, 'mysqlC.lag')).toMatch(/^\d\.\d\sms/);
  view.click('mysqlA');
  view.wait(seconds(1));
  expect(textOf(view.draw().scene, 'mysqlC.lag')).toBeUndefined();
});
