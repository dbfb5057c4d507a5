import { expect, it } from 'vitest';
import { activate, expand } from '../kit/lessons.testkit.ts';
import { PHONE } from '../kit/media.testkit.ts';
import { type PageOptions, renderPage } from '../kit/render.testkit.tsx';
import {
  advanceMs,
  click,
  focus,
  get,
  getAll,
  intervene,
  openPanel,
  press,
  readFingerprint,
  readView,
  textsOf,
} from '../kit/workbench.testkit.ts';

const NAME = 'What happened';
const entries = () => textsOf([...get('region', NAME).querySelectorAll('ol > li')]);
const downNodes = () => readView().hosts.flatMap(({ id, state }) => (state === 'down' ? id : []));

async function killThree(options: PageOptions = {}) {
  await renderPage({ hash: '#q=home', ...options });
  expect(getAll('region', NAME)).toEqual([]);
  for (const target of ['A1', 'B1', 'C1']) {
    await intervene({ op: 'crash', target });
    await advanceMs(200);
  }
}

it('lists each action with its consequence, and goes to one without losing the others', async () => {
  await killThree();
  const listed = entries();
  expect(listed).toEqual(
    [
      /^1 Killed A1.*Five nodes left\.$/,
      /^2 Killed B1.*continued/,
      /^3 Killed C1.*four needed.*stopped/,
    ].map((each) => expect.stringMatching(each)),
  );
  await focus(get('button', '3 Killed C1'));
  await press('ArrowUp', 'Enter');
  expect(downNodes()).toEqual(['A1', 'B1']);
  expect(document.activeElement).toHaveAttribute('aria-current');
  expect(entries()).toEqual(listed);

  await activate('Without it: Killed A1');
  expect(downNodes()).toEqual(['B1', 'C1']);
  expect(document.activeElement).toHaveAccessibleName('Include it: Killed A1');
  await press('Enter');
  expect(entries()).toEqual(listed);
});

it('leads back to the branch that an action in the past has left', async () => {
  await killThree();
  const before = readFingerprint();
  await click('button', '1 Killed A1');
  await intervene({ op: 'crash', target: 'A2' });
  expect(entries()).toHaveLength(2);
  await expand('1 other branch');
  await activate(/^Switch to: B1 killed/);
  expect(readFingerprint()).toEqual(before);
  expect(get('region', NAME)).toHaveFocus();
});

it('has a tab among the tools, which stays open until the user chooses another', async () => {
  await killThree();
  const listed = entries();
  await click('button', 'All tools');
  expect(get('tab', NAME)).toHaveAttribute('aria-selected', 'true');
  expect(entries()).toEqual(listed);
  await openPanel('Inspect');
  await intervene({ op: 'restore', target: 'A1' });
  expect(getAll('region', NAME)).toEqual([]);
});

it('opens from the caption on a phone, and closes to show the picture', async () => {
  await killThree(PHONE);
  await activate(NAME);
  expect(entries()).toHaveLength(3);
  await press('Escape');
  expect(get('button', NAME)).toHaveFocus();
  await activate(NAME);
  await click('button', '1 Killed A1');
  expect(downNodes()).toEqual(['A1']);
  expect(getAll('region', NAME)).toEqual([]);
});

it('starts over, and offers a way back', async () => {
  await killThree();
  const [listed, before] = [entries(), readFingerprint()];
  await activate('Start over');
  expect(downNodes()).toEqual([]);
  await activate('Back to the previous run');
  expect([entries(), readFingerprint()]).toEqual([listed, before]);
});

it('offers no replay once the only action is left out', async () => {
  await renderPage({ hash: '#q=home' });
  await intervene({ op: 'crash', target: 'A1' });
  await advanceMs(20);
  expect(getAll('button', 'Watch it happen')).toHaveLength(1);
  await click('button', /^Without it/);
  expect(getAll('button', 'Watch it happen')).toEqual([]);
});
