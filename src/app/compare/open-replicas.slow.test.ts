import { describe, expect, it } from 'vitest';
import { TERABYTE_FRAGMENT } from '../../lessons/names.ts';
import { ADD_PAIRED_REPLICA, addInstanceAct } from '../../scenario/acts/click-action.ts';
import { createComparedTimeline } from '../../scenario/compare/fair-faults.ts';
import { findPairedAddition } from '../../scenario/compare/paired-replica.ts';
import { HOME_PRESET } from '../../scenario/home-run.ts';
import { PRESETS } from '../../scenario/presets.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { endOfInstant, seconds } from '../../sim/engine/time.ts';
import { buildReplicaView } from '../../sim/mysql/replica-view.ts';
import { createTestApp, type TestApp } from '../app.testkit.ts';
import { openScenario } from '../browser/open-scenario.ts';
import { databaseSizeOf } from '../run/database-size.ts';
import { HOME_FRAGMENT } from '../url/fragment.ts';
import { hasNoWriteToFollow } from './followed-write.ts';
import { openReplicaComparison } from './open-replicas.ts';

const KILL_A1: Act = { op: 'crash', target: 'A1' };

const visit = (hash: string) => createTestApp({ hash, reducedMotion: true });
const actsOf = ({ app }: TestApp) => app.player.run().interventions.map(({ act }) => act);
const toastsOf = ({ app }: TestApp) => app.store.getState().toasts.map(({ text }) => text);
const placeOf = ({ app }: TestApp) => ({
  screen: app.store.getState().screen,
  course: app.store.getState().course,
  run: app.player.run(),
  at: app.player.position(),
});

/** Applies the acts a tenth of a second apart, and lets the address bar catch up. */
function perform({ app: { player }, frames }: TestApp, ...acts: readonly Act[]): void {
  for (const act of acts) {
    player.executeAct(act);
    player.seek(endOfInstant(player.position().timeUs + 100_000));
  }
  frames.advance(5_000);
}

async function open({ app, frames }: TestApp): Promise<void> {
  await openReplicaComparison(app);
  frames.advance(5_000);
}

async function goBack({ app, address }: TestApp): Promise<void> {
  address.back();
  await app.links.settled();
  await app.player.settled();
}

/** Checks that Compare draws both clusters, and returns the state of each side's replica. */
function replicaStates({ app: { player, store } }: TestApp) {
  expect(store.getState()).toMatchObject({ tab: 'compare', course: null, selection: null });
  expect(hasNoWriteToFollow(player)).toBe(false);
  const id = findPairedAddition(player.run())?.id;
  const mysql = createComparedTimeline(player.run());
  mysql.seek(endOfInstant(player.position().timeUs));
  const aurora = player.view().instances.find((each) => each.id === id);
  return [aurora?.az, aurora?.state, buildReplicaView(mysql.kernel)?.state];
}

const JUST_ADDED = ['C', 'open', 'copying'];

describe('in the reader’s own run', () => {
  it.each<[string, readonly Act[], readonly Act[]]>([
    ['no action', [], [ADD_PAIRED_REPLICA]],
    ['a dead storage node', [KILL_A1], [ADD_PAIRED_REPLICA]],
    ['a replica in zone A', [addInstanceAct('A')], [ADD_PAIRED_REPLICA]],
    ['an unpaired replica in zone C', [addInstanceAct('C')], [ADD_PAIRED_REPLICA]],
    ['the paired replica', [ADD_PAIRED_REPLICA], []],
  ])('with %s, it arrives while MySQL copies, and Back returns', async (_, acts, added) => {
    const page = await visit(HOME_FRAGMENT);
    perform(page, ...acts);
    const before = placeOf(page);
    await open(page);
    expect(replicaStates(page)).toEqual(JUST_ADDED);
    expect([actsOf(page), toastsOf(page)]).toEqual([[...acts, ...added], []]);
    await goBack(page);
    expect(placeOf(page)).toEqual(before);
  });

  it('keeps the actions that lie ahead of the playhead', async () => {
    const page = await visit(HOME_FRAGMENT);
    const start = page.app.player.position();
    perform(page, addInstanceAct('A'), KILL_A1);
    page.app.player.seek(start);
    await open(page);
    expect(replicaStates(page)).toEqual(JUST_ADDED);
    expect(actsOf(page)).toEqual([addInstanceAct('A'), KILL_A1, ADD_PAIRED_REPLICA]);
  });

  it('changes nothing a second time, and never rewinds', async () => {
    const page = await visit(HOME_FRAGMENT);
    await open(page);
    page.app.player.seek(endOfInstant(seconds(8)));
    const [before, entries] = [placeOf(page), page.address.fragments.length];
    await open(page);
    expect([placeOf(page), page.address.fragments.length]).toEqual([before, entries]);
  });

  it('is one step for Undo, and survives a reload', async () => {
    const page = await visit(HOME_FRAGMENT);
    perform(page, KILL_A1);
    await open(page);
    const reloaded = await page.reload();
    expect(replicaStates(reloaded)).toEqual(JUST_ADDED);
    reloaded.app.player.undo();
    expect(actsOf(reloaded)).toEqual([KILL_A1]);
  });

  it('keeps the reader’s own tables', async () => {
    const page = await visit('#q=own');
    const { scenario } = page.app.player.run();
    await open(page);
    expect(replicaStates(page)).toEqual(JUST_ADDED);
    expect(page.app.player.run().scenario).toBe(scenario);
  });

  it('ends the steps, a selection and the table, which would each hide the clusters', async () => {
    const page = await visit(HOME_FRAGMENT);
    const { playing, store } = page.app;
    await playing.stepper.forward(null);
    expect(playing.stepper.isActive()).toBe(true);
    store.getState().select({ kind: 'transaction', id: '1' });
    store.getState().setAsTable(true);
    await open(page);
    expect(replicaStates(page)).toEqual(JUST_ADDED);
    expect([playing.stepper.isActive(), store.getState().asTable]).toEqual([false, false]);
  });

  it.each([true, false])('leaves playback as it was: %s', async (plays) => {
    const { app } = await visit(HOME_FRAGMENT);
    if (plays) app.player.play();
    await openReplicaComparison(app);
    expect(app.player.isPlaying()).toBe(plays);
  });
});

describe('from another screen or cluster', () => {
  const RECORDS = PRESETS.find(({ config }) => config.source === 'records')?.id ?? '';

  it.each<[string, (page: TestApp) => unknown, RegExp]>([
    ['a lesson', ({ app }) => app.questions.open('reader', true), /^$/],
    ['Contents', ({ app }) => app.store.getState().openCourse(), /^$/],
    ['1 TB', ({ app }) => app.links.open(TERABYTE_FRAGMENT), /^$/],
    [
      'raw records',
      ({ app }) => openScenario(app.player, app.store, RECORDS),
      /This is another cluster, and Back returns to yours/,
    ],
  ])('%s leads to the 10 GB experiment, and one Back returns', async (_, leave, notice) => {
    const page = await visit(HOME_FRAGMENT);
    perform(page, KILL_A1);
    await leave(page);
    await page.app.links.settled();
    page.app.player.pause();
    page.frames.advance(5_000);
    const before = placeOf(page);
    await open(page);
    expect(replicaStates(page)).toEqual(JUST_ADDED);
    expect(actsOf(page)).toEqual([KILL_A1, ADD_PAIRED_REPLICA]);
    expect(toastsOf(page).join()).toMatch(notice);
    await goBack(page);
    expect(placeOf(page)).toEqual(before);
  });

  it('keeps an experiment at 1 TB for its switch', async () => {
    const page = await visit(TERABYTE_FRAGMENT);
    perform(page, KILL_A1);
    await open(page);
    expect(replicaStates(page)).toEqual(JUST_ADDED);
    await page.app.sizes.open('1 TB');
    expect([databaseSizeOf(page.app.player.run()), actsOf(page)]).toEqual(['1 TB', [KILL_A1]]);
  });
});

describe.each<[string, readonly Act[]]>([
  ['Availability Zone C is unavailable.', [{ op: 'crash-zone', az: 'C' }]],
  ['This needs the control plane, which is down.', [{ op: 'control', on: false }]],
  ['Writes have stopped.', ['A1', 'A2', 'B1'].map((target) => ({ op: 'crash', target }))],
  [
    'Compare draws this run as messages, without the clusters.',
    [{ op: 'workload', workload: { ...HOME_PRESET.config.workload, perSecond: 1_000 } }],
  ],
])('if the experiment cannot show it: %s', (reason, acts) => {
  it.each(['Undo', 'Back'])('a new run does, and %s returns', async (way) => {
    const page = await visit(HOME_FRAGMENT);
    perform(page, ...acts);
    const { run, at } = placeOf(page);
    await open(page);
    expect(replicaStates(page)).toEqual(JUST_ADDED);
    expect(toastsOf(page)).toEqual([`${reason} This is a new run, and Undo returns to yours.`]);
    if (way === 'Back') await goBack(page);
    else await page.app.commands.find(({ id }) => id === 'undo')?.run();
    expect(placeOf(page)).toMatchObject({ run, at });
  });
});
