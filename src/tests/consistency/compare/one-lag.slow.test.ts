/** A screen has one lag for a replica, and a replica's SELECT agrees with the page beside it. */

import { range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import { deriveClusterModel } from '../../../analysis/cluster/cluster-model.ts';
import { cardLagsOf } from '../../../analysis/compare/clusters/replica-race/cards.ts';
import { readComparedLag } from '../../../analysis/metrics/compared-lag.ts';
import { lagReadout } from '../../../analysis/metrics/moment.ts';
import { accountFeedOf } from '../../../app/account/account-feed.ts';
import { publishMysqlAccount } from '../../../app/account/mysql-account-feed.ts';
import { mysqlAccountStoreOf } from '../../../app/account/mysql-account-store.ts';
import { startBurstRace } from '../../../app/compare-view/race-controls.ts';
import { deriveSandboxState, livePictureOptions } from '../../../app/sandbox/sandbox-state.ts';
import { sceneItems } from '../../../graphics/scene/texts.testkit.ts';
import { addInstanceAct } from '../../../scenario/acts/click-action.ts';
import { createHomeRun } from '../../../scenario/home-run.ts';
import { withEngine } from '../../../scenario/run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { endOfInstant, millis } from '../../../sim/engine/time.ts';
import { formatSpan } from '../../../text/time.ts';
import { entityDetails } from '../../../web/workbench/inspector/facts/entity-details.ts';
import { openTwoClusters, type TwoClusters } from './driver.testkit.ts';

const SPAN = /[\d.]+\u00a0(?:µs|ms|s|min(?: \d+\u00a0s)?)/;
const figureIn = (text: unknown): string | undefined => SPAN.exec(String(text))?.[0];

const cut = (on: boolean): Act => ({ op: 'partition', from: ['W'], to: ['R1'], on });

async function openScreens(engine: 12 | 13, acts: readonly (readonly [ms: number, Act])[]) {
  const interventions = acts.map(([ms, act]) => ({ at: { timeUs: millis(ms), n: 0 }, act }));
  const run = withEngine({ ...createHomeRun(), interventions }, engine);
  const { app, frames, player } = await openTwoClusters(run);
  const feed = accountFeedOf(app.playing).state;
  return (us: number) => {
    player.seek(endOfInstant(us));
    for (let i = 0; i < 100 && feed.getState().account?.untilUs !== us; i++) frames.advance(1_000);
    const [view, account] = [player.view(), feed.getState().account!];
    const source = deriveSandboxState(player);
    const { zones } = deriveClusterModel(source, livePictureOptions(source));
    const card = zones.flatMap(({ instances }) => instances).find(({ id }) => id === 'R1');
    const details = entityDetails(view, { kind: 'instance', id: 'R1' }, undefined, { account, us });
    return {
      account,
      lagUs: view.instances.find(({ id }) => id === 'R1')!.lagUs,
      card: card?.load?.lag?.wordings[0],
      metrics: lagReadout(account, us).value,
      inspect: details?.keyFacts?.find(({ label }) => label === 'Replica lag')?.value,
    };
  };
}

describe('the card, Metrics, Inspect and the state', () => {
  it.each<readonly [string, Act, Act]>([
    ['cut off from the writer', cut(true), cut(false)],
    [
      'isolated',
      { op: 'isolate', target: 'R1', on: true },
      { op: 'isolate', target: 'R1', on: false },
    ],
    ['slow', { op: 'slow', target: 'R1', on: true }, { op: 'slow', target: 'R1', on: false }],
    ['killed', { op: 'crash', target: 'R1' }, { op: 'restore', target: 'R1' }],
  ])('give one lag for a replica that is %s for a while', async (_, fault, remedy) => {
    const readAt = await openScreens(13, [
      [500, fault],
      [1_500, remedy],
    ]);
    let shownCount = 0;
    for (const us of range(millis(200), millis(3_000), 61_003)) {
      const { lagUs, card, metrics, inspect } = readAt(us);
      const figures = [card, metrics, inspect].map(figureIn);
      if (figures.every(Boolean)) shownCount++;
      for (const figure of figures) if (figure) expect(figure, `${us} µs`).toBe(formatSpan(lagUs));
    }
    expect(shownCount).toBeGreaterThan(20);
  });

  it('agree with the account on a replica that served old data, on engine 12', async () => {
    const readAt = await openScreens(12, [[1_000, cut(true)]]);
    const { account, lagUs, card, metrics, inspect } = readAt(millis(40_000));
    expect(formatSpan(lagUs)).toBe('39\u00a0s');
    const behind = '39\u00a0s behind';
    expect([card, metrics, inspect]).toEqual([behind, `R1 ${behind}`, behind]);
    const sentence = `R1 is ${behind}, and its reads were stale.`;
    expect(account.entries[0]?.consequence).toContain(sentence);
    expect(account.summary?.detail).toContain(sentence);
  });

  it('give no lag once that replica has restarted, and the account keeps its last', async () => {
    const { account, lagUs, card, metrics } = (await openScreens(13, [[1_000, cut(true)]]))(
      millis(40_000),
    );
    expect([lagUs, card, figureIn(metrics)]).toEqual([0, undefined, undefined]);
    expect(account.entries[0]?.consequence).toMatch(/R1 fell 3[01]\ss behind, and its reads were/);
    expect(account.entries.map(({ title }) => title)).toContain('Replica R1 fell too far behind');
  });
});

const CARDS = [
  ['aurora', 'R2', 'R2.state'],
  ['mysql', 'mysqlC', 'mysqlC.answer'],
] as const;

/** Returns what each part of Compare shows of each replica. */
function readRace({ app, player, read, draw }: TwoClusters) {
  const { model, caption } = read();
  const texts = new Map(
    sceneItems(draw().scene).map((item) => [item.id, item.kind === 'text' ? item.text : '']),
  );
  const sources = {
    account: accountFeedOf(app.playing).state.getState().account!,
    mysql: mysqlAccountStoreOf(player).getState()!,
    pairedId: 'R2',
  };
  return CARDS.map(([side, id, answerId]) => {
    const [track, recorded] = [cardLagsOf(model), {}].map((cards) =>
      figureIn(
        readComparedLag(sources, player.shownUs(), cards).find((each) => each.side === side)?.text,
      ),
    );
    const [answer, page] = [answerId, `${id}.page-value`].map(
      (each) => /“.*”/.exec(texts.get(each) ?? '')?.[0],
    );
    const statedUs = caption.claim.lagUs?.[side];
    const stated = statedUs === undefined ? undefined : formatSpan(statedUs);
    return { side, stated, card: figureIn(texts.get(`${id}.lag`)), track, recorded, answer, page };
  });
}

/** Returns the kinds of agreement that it could check. */
function expectAgreement(shown: ReturnType<typeof readRace>[number], us: number) {
  const { side, stated, card, track, recorded, answer, page } = shown;
  const label = `${side} at ${us} µs`;
  expect(track, label).toBe(stated ?? recorded);
  if (card) expect(card, label).toBe(track);
  if (answer && page) expect(answer, label).toBe(page);
  return [
    stated && 'caption',
    card && 'card',
    answer && page && (page === '“hello”' ? 'new' : 'old'),
  ].flatMap((kind) => (kind ? `${side} ${kind}` : []));
}

it.each([
  { perSecond: 30, appliers: 1 },
  { perSecond: 1_000, appliers: 1 },
  { perSecond: 1_500, appliers: 4 },
])('a race after %o gives one lag, and one value, for each replica', async (choice) => {
  const screen = await openTwoClusters();
  const { app, frames, player, read, press } = screen;
  accountFeedOf(app.playing);
  publishMysqlAccount(app.playing);
  player.executeAct(addInstanceAct('C', player.view()));
  await press();
  await press();
  await startBurstRace(app, choice);
  const { fromUs, stops } = read().race!;
  const near = stops.flatMap((us) => [-900, -300, -100, -20, 0, 20, 150].map((by) => us + by));
  const between = range(fromUs, stops.at(-1)!, (stops.at(-1)! - fromUs) / 8).map(Math.round);
  const moments = [...near, ...between].filter((us) => us > fromUs).sort((a, b) => a - b);
  const checked = moments.flatMap((us) => {
    player.seek(endOfInstant(us));
    frames.advance(1_000);
    return readRace(screen).flatMap((each) => expectAgreement(each, us));
  });
  expect([...new Set(checked)].sort()).toEqual(
    CARDS.flatMap(([side]) => ['caption', 'card', 'new', 'old'].map((kind) => `${side} ${kind}`)),
  );
});
