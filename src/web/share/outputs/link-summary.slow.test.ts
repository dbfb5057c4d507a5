import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { listActions } from '../../../analysis/account/actions/list-actions.ts';
import { accountFeedOf } from '../../../app/account/account-feed.ts';
import { leaveOut } from '../../../app/account/leave-out.ts';
import { createTestApp, type TestApp } from '../../../app/app.testkit.ts';
import { loadDetails } from '../../../app/sandbox/details/load-details.ts';
import { AccountPresenter } from '../../../app/sandbox/replay/account-presenter.ts';
import { SandboxPresenter } from '../../../app/sandbox/sandbox-presenter.ts';
import { momentLink } from '../../../app/tours/tour.testkit.ts';
import type { LinkOptions } from '../../../app/url/current-route.ts';
import { fragmentOf } from '../../../app/url/fragment.ts';
import { additionsOnScreen, coverageOf } from './coverage.ts';
import { findLinkSummary } from './link-summary.ts';

await loadDetails();

const KILLED = ['C1', 'C2', 'B1'];
const OUTAGE = momentLink(90_000, KILLED);
const ONLY_RUN = { include: { view: false, rate: false, theme: false } };

/** Runs the app's timers until the work is done. */
async function finish<T>({ frames }: TestApp, work: Promise<T>): Promise<T> {
  while (await Promise.race([work.then(() => false), setImmediate(true)])) frames.advance(1, 1);
  return work;
}

async function open(hash: string) {
  const test = await createTestApp({ hash, reducedMotion: true });
  const { playing, player, store } = test.app;
  await finish(test, player.settled());
  await finish(test, accountFeedOf(playing).reach(player.position()));
  const presenter = new SandboxPresenter(playing);
  presenter.account = new AccountPresenter(playing, () => {});
  presenter.setOptions({ hasAccount: true, hasTools: !store.getState().hidesTools });
  presenter.opened.show(store.getState().opened);
  return { ...test, presenter };
}

type Tab = Awaited<ReturnType<typeof open>>;

const withoutFirst = ({ app }: Tab) => leaveOut(app.playing, listActions(app.player.run())[0]!);
const selectRecord = ({ app }: Tab) =>
  app.playing.recordSelection.select('log:A1', app.player.view().groups[0]!.pgcl!);

it.each<[string, boolean, string, LinkOptions?, ((tab: Tab) => unknown)?]>([
  ['an outage', true, OUTAGE],
  ['the tools', true, momentLink(90_000, KILLED, { view: 'log' })],
  ['a link that plays', true, OUTAGE, { start: 'playing' }],
  ['a comparison', true, OUTAGE, {}, withoutFirst],
  ['an opened node', true, momentLink(90_000, KILLED, { open: 'A1' })],
  [
    'a kill while paused',
    true,
    OUTAGE,
    {},
    ({ presenter }) => presenter.controls.act({ op: 'crash', target: 'W' }),
  ],
  ['the beginning', false, OUTAGE, { start: 'beginning' }],
  ['a moment before the actions', false, momentLink(2_900, KILLED)],
  ['a step', false, OUTAGE, {}, ({ presenter }) => presenter.controls.forward()],
  [
    'a step that plays',
    true,
    OUTAGE,
    { start: 'playing' },
    ({ presenter }) => presenter.controls.forward(),
  ],
  ['a selected record', false, OUTAGE, {}, selectRecord],
  ['a record that the link omits', true, OUTAGE, ONLY_RUN, selectRecord],
])('agrees with the recipient’s screen for %s', async (_, hasSummary, hash, options, use) => {
  const sender = await open(hash);
  await finish(sender, Promise.resolve(use?.(sender)));
  const link = sender.app.links.currentLink(options);
  const preview = await finish(sender, findLinkSummary(sender.app.playing, link));
  const { isSummary = false, caption } = (await open(fragmentOf(link))).presenter.screen();
  expect(isSummary).toBe(hasSummary);
  expect(preview).toEqual(hasSummary ? caption : null);
});

it.each([{}, ONLY_RUN])('agrees with a recipient who is in the Lab, for %j', async (options) => {
  const sender = await open(momentLink(90_000, KILLED, { view: 'log' }));
  const link = sender.app.links.currentLink(options);
  const preview = await finish(sender, findLinkSummary(sender.app.playing, link));
  const recipient = await open(momentLink(2_900, [], { view: 'lab', open: 'A1' }));
  await finish(recipient, Promise.resolve(recipient.app.links.open(fragmentOf(link))));
  const { tab, opened } = recipient.app.store.getState();
  recipient.presenter.opened.show(opened);
  // A view replaces the headline only in the Lab, or on a quiet screen.
  expect(tab).not.toBe('lab');
  expect(recipient.presenter.screen()).toMatchObject({
    isQuiet: false,
    caption: { headline: preview?.headline },
  });
});

it.each([{ view: 'lab' }, { q: 'three' }, { list: 'course' }])(
  'has no summary for %o',
  async (ui) => {
    const { app } = await open(OUTAGE);
    expect(await findLinkSummary(app.playing, momentLink(90_000, KILLED, ui))).toBeNull();
  },
);

it('says which outputs omit the account, a comparison or the replay', async () => {
  const tab = await open(OUTAGE);
  const partial = () =>
    (['link', 'page', 'embed', 'image', 'video', 'data'] as const).filter(
      (each) =>
        coverageOf(each, tab.app.links.currentRoute(), additionsOnScreen(tab.app)).kind ===
        'partial',
    );
  expect(partial()).toEqual(['embed', 'image', 'video']);
  await finish(tab, withoutFirst(tab));
  expect(partial()).toEqual(['embed', 'image', 'video', 'data']);
  await finish(tab, tab.presenter.controls.watch());
  expect(partial()).toEqual(['page', 'embed', 'image', 'video', 'data']);
});
