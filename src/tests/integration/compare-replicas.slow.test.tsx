/** Each way into Compare's two replicas. `open-replicas.test.ts` covers the choice of the run. */

import { expect, it } from 'vitest';
import { SandboxController } from '../../app/sandbox/sandbox-controller.ts';
import { ADD_PAIRED_REPLICA, addInstanceAct } from '../../scenario/acts/click-action.ts';
import { COMPARE_REPLICAS_LABEL } from '../../web/frame/header.tsx';
import { captionLinks } from '../../web/sandbox/caption-links.ts';
import { mainButton } from '../kit/lessons.testkit.ts';
import { currentPage, renderPage, runFramesUntil, user } from '../kit/render.testkit.tsx';
import { click, get, getAll, intervene, seek, selectBySearch } from '../kit/workbench.testkit.ts';

const offers = () => getAll('button', COMPARE_REPLICAS_LABEL);

/** Waits for Compare, and returns the run's acts. */
async function actsInCompare() {
  const { store, player } = currentPage();
  await runFramesUntil(() => store.getState().tab === 'compare');
  await runFramesUntil(() => getAll('group', /^Compare/).length > 0);
  expect(offers()).toEqual([]);
  return player.run().interventions.map(({ act }) => act);
}

it.each([
  ['C', [ADD_PAIRED_REPLICA]],
  ['A', [addInstanceAct('A'), ADD_PAIRED_REPLICA]],
])('the first screen offers it once a replica in zone %s is open', async (_, acts) => {
  await renderPage({ hash: '#q=home' });
  await intervene(acts[0]!);
  expect(offers()).toEqual([]);
  await seek(4_000_000);
  await click('button', COMPARE_REPLICAS_LABEL);
  expect(await actsInCompare()).toEqual(acts);
});

it('an embed or a saved run, which has no Compare, does not offer it', async () => {
  await renderPage({ hash: '#q=home' });
  await intervene(ADD_PAIRED_REPLICA);
  await seek(4_000_000);
  const { sandbox, playing } = currentPage();
  const labelsIn = (each: SandboxController) =>
    captionLinks(sandbox.presenter.screen(), each).map(([label]) => label);
  expect(labelsIn(sandbox)).toContain(COMPARE_REPLICAS_LABEL);
  expect(labelsIn(new SandboxController(playing))).not.toContain(COMPARE_REPLICAS_LABEL);
});

it('the story offers it at the end of its last part', async () => {
  await renderPage({ hash: '#q=reader' });
  for (let step = 0; mainButton().dataset['answered'] !== 'true'; step++) {
    expect([offers(), step < 20]).toEqual([[], true]);
    await user.click(mainButton());
  }
  await click('button', COMPARE_REPLICAS_LABEL);
  expect(await actsInCompare()).toEqual([ADD_PAIRED_REPLICA]);
});

it('Contents offers it', async () => {
  await renderPage({ hash: '#q=course' });
  await click('button', COMPARE_REPLICAS_LABEL, get('dialog', 'Contents'));
  expect(await actsInCompare()).toEqual([ADD_PAIRED_REPLICA]);
});

it('Search offers it', async () => {
  await renderPage({ run: 'one-row' });
  await selectBySearch(COMPARE_REPLICAS_LABEL);
  expect(await actsInCompare()).toEqual([ADD_PAIRED_REPLICA]);
});
