/** “Watch it happen” on a link from Compare. */
import { expect, it } from 'vitest';
import { createHomeRun } from '../../scenario/home-run.ts';
import { encodeLink } from '../../scenario/links/link.ts';
import { endOfInstant, seconds } from '../../sim/engine/time.ts';
import { currentPage, renderPage, runFramesUntil } from '../kit/render.testkit.tsx';
import { captionRegion, click, get, getAll, openView } from '../kit/workbench.testkit.ts';

const showsCompare = (): boolean => getAll('group', /^Compare/).length > 0;
const headline = () => get('heading', undefined, captionRegion()).textContent;

/** Only MySQL needs A2, so only its writes stop and resume. */
async function watchDiskFailure(linkUs: number): Promise<void> {
  const act = { op: 'crash', target: 'A2' } as const;
  const interventions = [
    { at: endOfInstant(seconds(0.4)), act },
    { at: endOfInstant(seconds(1)), act: { ...act, op: 'restore' } as const },
  ];
  const run = { ...createHomeRun(), interventions };
  const link = { run, at: endOfInstant(linkUs), play: false, title: '', ui: { view: 'compare' } };
  await renderPage({ hash: encodeLink(link) });
  await runFramesUntil(() => showsCompare() && getAll('button', 'Watch it happen').length > 0);
  await click('button', 'Watch it happen');
  await runFramesUntil(() => currentPage().director.isReplaying());
}

it('keeps MySQL in the picture, the caption and the list', async () => {
  await watchDiskFailure(seconds(2));
  await click('button', 'Next step');
  await runFramesUntil(() => /stopped on MySQL/.test(headline()), 250);
  expect(showsCompare()).toBe(true);
  expect(get('tab', 'Compare').ariaSelected).toBe('true');
  expect(get('region', 'What happened').textContent).toMatch(/MySQL: stopped for/);
  await click('button', 'Leave the replay');
  expect([showsCompare(), currentPage().player.position().timeUs]).toEqual([true, seconds(2)]);
});

it('stops where MySQL resumes, even if the link opens before that', async () => {
  await watchDiskFailure(seconds(0.3));
  const { items } = currentPage().sandbox.state.getState().screen!.steps!;
  expect(items.map(({ label }) => label)).toContain('MySQL resumes');
});

it('ends if another view is chosen', async () => {
  await watchDiskFailure(seconds(2));
  await openView('Log');
  expect([currentPage().director.isReplaying(), showsCompare()]).toEqual([false, false]);
});
