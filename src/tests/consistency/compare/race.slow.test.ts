import { expect, it } from 'vitest';
import { captionOf } from '../../../analysis/compare/clusters/words.ts';
import { BLOCKED_RUNS, SLOW_RUNS } from '../../../app/sandbox/integration/slow-clusters.testkit.ts';
import { TwoClustersPainter } from '../../../graphics/scene/compare/clusters/two-clusters.ts';
import {
  findIllegibleTexts,
  sceneTexts,
  testViewport,
  VIEWPORT_SIZES,
} from '../../../graphics/scene/texts.testkit.ts';
import { writtenWords } from '../../../scenario/acts/written-words.ts';
import { createTerabyteRun } from '../../../scenario/terabyte-run.ts';
import { openTwoClusters, type TwoClusters } from './driver.testkit.ts';

const captionId = (view: TwoClusters) => view.read().caption.id.replace('compare.', '');
const drawnText = (view: TwoClusters) => sceneTexts(view.draw().scene).join('\n');

/** During a failover, the main button steps, and a link starts the race. */
const startRace = (view: TwoClusters) => (view.link(/^Race/)?.run ?? view.press)();

async function raceToEnd(view: TwoClusters): Promise<readonly string[]> {
  const ids: string[] = [];
  do {
    await view.press();
    ids.push(captionId(view));
  } while (view.mainLabel() === 'Next step');
  return ids;
}

it('stops at Aurora’s commit, along MySQL’s chain, at its commit and at both pages', async () => {
  const view = await openTwoClusters();
  const stops = [
    'sent',
    'chain',
    'chain',
    'binlog',
    'committed',
    'page',
    'pages-stored',
    'own-page',
  ];
  expect(await raceToEnd(view)).toEqual(stops);
  const nodes = view.read().model.aurora.zones.flatMap((zone) => zone.nodes);
  expect(nodes.filter(({ diskValue }) => diskValue?.value === 'hello')).toHaveLength(1);
  for (const id of stops.toReversed().slice(1)) {
    view.link(/^Previous/)!.run();
    expect(captionId(view)).toBe(id);
  }
});

it.each([
  [1, 'Aurora does not have “hello”. MySQL does not have it.'],
  [4, 'Aurora has “hello”. MySQL does not have it.'],
  [5, 'Aurora has “hello”. MySQL has it.'],
])('says what became of the word after a crash at stop %i', async (stop, headline) => {
  const view = await openTwoClusters();
  for (let k = 0; k < stop; k++) await view.press();
  view.click('mysqlA');
  expect(captionId(view)).toBe('both-noticing');
  const skipUs = view.read().resumption!.atUs;
  await raceToEnd(view);
  expect(view.mirrored.clients!.writes.outagesUntil(view.player.position())).toMatchObject([
    { isOpen: false, toUs: skipUs },
  ]);
  expect(view.read().caption.detail).toContain('standby took over');
  expect(drawnText(view).includes('now in page')).toBe(headline.endsWith('MySQL has it.'));
  expect(view.read().caption.headline).toBe(headline);
  expect(drawnText(view)).toContain('these waits are our setting');
});

it('names the word’s row, and says so if the next race takes another', async () => {
  const view = await openTwoClusters();
  const runRace = async () => {
    await view.press();
    const { headline } = view.read().caption;
    await raceToEnd(view);
    return headline;
  };
  const headlines = [await runRace(), await runRace()];
  const [first, second] = writtenWords(view.player.run().interventions).map(({ id }) => id);
  expect(headlines).toEqual([
    `Both databases get “hello” for order #${first}.`,
    `Both databases get “hello” for another row, order #${second}.`,
  ]);
});

it('goes on with two hops in one zone once MySQL has given up on its standby', async () => {
  const view = await openTwoClusters();
  view.click('mysqlB');
  expect(view.player.run().interventions.map(({ act }) => act)).toEqual([
    { op: 'crash', target: 'R1' },
  ]);
  expect(captionId(view)).toBe('mysql-stopped');
  expect(drawnText(view)).not.toContain('all queries');
  view.link(/resumes/)!.run();
  expect(captionId(view)).toBe('alone');
  expect(view.read().model.mysql.chain).toHaveLength(2);
  view.player.undo();
  expect(view.read().model.mysql.chain).toHaveLength(5);
});

it('shows that MySQL wins while Aurora has no quorum', async () => {
  const view = await openTwoClusters();
  for (const id of ['B', 'C1']) view.click(id);
  view.link(/resumes/)!.run();
  expect(captionId(view)).toBe('aurora-stopped');
  expect(drawnText(view)).toMatch(/C1 .*no counterpart/i);
});

it('matches only instances and zones at 1 TB, and still races', async () => {
  const view = await openTwoClusters(createTerabyteRun());
  expect(view.actionOf('ebsA')).toMatchObject({
    act: null,
    reason: expect.stringMatching(/no counterpart/),
  });
  expect(view.read().caption.detail).toContain('Choose an instance');
  expect(view.actionOf('mysql:B')?.act).toEqual({ op: 'crash-zone', az: 'B' });
  expect(await raceToEnd(view)).toEqual(expect.arrayContaining(['chain', 'committed', 'page']));
});

it.each(Object.entries(SLOW_RUNS))('races the reader’s word with %s', async (_, run) => {
  const view = await openTwoClusters(run);
  view.app.playing.word.setState('mango');
  await startRace(view);
  expect(view.read().race?.word).toBe('mango');
  while (view.mainLabel() === 'Next step') await view.press();
  expect(view.read().race?.write.isConfirmed).toBe(true);
});

it.each(Object.entries(BLOCKED_RUNS))('starts the race although there is %s', async (_, run) => {
  const view = await openTwoClusters(run);
  view.app.playing.word.setState('mango');
  await startRace(view);
  expect(view.read().race?.word).toBe('mango');
});

it.each(VIEWPORT_SIZES)('shows both results legibly at $widthPx px', async (size) => {
  const view = await openTwoClusters();
  for (let k = 0; k < 5; k++) await view.press();
  for (const side of ['aurora', 'mysql'] as const) {
    const { scene } = view.draw(new TwoClustersPainter(testViewport(size)), side);
    expect(findIllegibleTexts(scene)).toEqual([]);
    expect(scene.actors.filter(({ id }) => /^side:.*result$/.test(id))).toHaveLength(2);
  }
});

it('keeps both clients and the count of acks on the word, and turns to the side that acts', async () => {
  const view = await openTwoClusters();
  for (let stop = 1; stop <= 8; stop++) {
    await view.press();
    const { model, side, caption } = view.read();
    expect(model.mysql.client.state).toBe(stop < 5 ? 'waiting' : 'committed');
    expect(side).toBe([1, 2, 8].includes(stop) ? 'aurora' : 'mysql');
    if (stop > 1) expect(drawnText(view)).toMatch(/[4-6] acks/);
    if (stop === 5) expect(caption.detail).toMatch(/ms on its binlog, .* Aurora runs without/);
  }
});

it('names a dropped standby, and makes no record durable by a crash', async () => {
  const view = await openTwoClusters();
  await view.press();
  view.click('ebsB');
  for (let k = 0; k < 3; k++) await view.press();
  expect(view.read().caption).toMatchObject({
    id: 'compare.binlog',
    detail: expect.stringContaining('no standby'),
  });
  expect(drawnText(view)).not.toContain('same chain');
  view.click('mysql:A');
  for (const { record } of view.read().model.mysql.zones[0]!.disks)
    expect(record).toEqual({ value: 'hello', isDurable: false });
});

it('gives no verdict on Aurora’s word while its outcome is unknown', async () => {
  const view = await openTwoClusters();
  await view.press();
  const { race, model } = view.read();
  const { headline } = captionOf({
    nowUs: race!.fromUs,
    mysql: model.mysql,
    failover: view.read().failover,
    race: {
      ...race!,
      mysql: { hops: [], endUs: null, reply: { atUs: 0, isCommitted: false, isCutOff: true } },
    },
  } as unknown as Parameters<typeof captionOf>[0]);
  expect(headline).toBe('MySQL does not have “hello”.');
});

it('finds an unconfirmed word that Aurora’s recovery kept', async () => {
  const view = await openTwoClusters();
  await view.press();
  view.wait(800);
  view.click('mysqlA');
  await raceToEnd(view);
  const { caption } = view.read();
  expect(caption.headline).toMatch(/^Aurora has “hello”/);
  expect(caption.claim.fate?.aurora).toEqual({ client: 'unknown', storage: 'recovered' });
  expect(caption.detail).toContain('survived the recovery, but its client was not told');
});
