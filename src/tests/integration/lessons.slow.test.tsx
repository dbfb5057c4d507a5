import { expect, it } from 'vitest';
import { describeCluster } from '../../analysis/drill/import/import.testkit.ts';
import { openFiles } from '../kit/files.testkit.ts';
import {
  activate,
  captionId,
  clickButtons,
  headline,
  mainButton,
  pageText,
} from '../kit/lessons.testkit.ts';
import { renderPage, runFramesUntil, settled, user } from '../kit/render.testkit.tsx';
import { lastResult } from '../kit/sql.testkit.ts';
import { click, fill, focus, get, getAll, press } from '../kit/workbench.testkit.ts';

const textOf = (selector: string) => document.querySelector(selector)?.textContent;

async function answerQuestion(): Promise<void> {
  for (let step = 0; mainButton().dataset['answered'] !== 'true'; step++) {
    expect(step).toBeLessThan(20);
    await user.click(mainButton());
  }
}

it('gives the writer’s crash three endings, and returns the focus to the main button', async () => {
  await renderPage({ hash: '#q=writer' });
  await activate('It depends');
  await activate('Crash after the commit');
  expect(captionId()).toBe('writer.reached');
  await answerQuestion();
  expect(captionId()).toBe('writer.committed');
  await activate('Crash at two copies');
  expect(captionId()).toBe('writer.lost');
  expect(mainButton()).toHaveFocus();
  await activate('Crash at four copies');
  expect(getAll('button', /^Seen:/)).toHaveLength(3);
});

it('does not show the result of a question’s statement in “Try your own”', async () => {
  await renderPage({ hash: '#q=page' });
  await answerQuestion();
  await click('button', 'Contents', get('banner'));
  await click('link', /^Try your own/, get('dialog', 'Contents'));
  expect(lastResult()).toBeUndefined();
  await focus(get('textbox', 'SQL'));
  await press('Enter');
  expect(lastResult()).toHaveTextContent('1 row in');
});

it('answers a query in “Try your own” with its rows and cost, or says what it waits for', async () => {
  const { api } = await renderPage({ hash: '#q=own' });
  const run = async (sql: string): Promise<void> => {
    await fill(get('textbox', 'SQL'), sql);
    await click('button', 'Run');
  };
  await run('SELECT * FROM shop.orders');
  expect(lastResult()).toHaveTextContent(/120 rows in .*pages exceed the 20-page cache/);
  expect(getAll('row', /\d/, lastResult())).toHaveLength(120);

  await settled(api.intervene({ op: 'crash', target: 'W' }));
  await run('SELECT * FROM shop.orders WHERE id = 1000');
  expect(lastResult()).toHaveTextContent(/Waiting for a failover/);
  await click('button', 'Skip ahead');
  await runFramesUntil(() => getAll('row', '1000 book', lastResult()).length === 1, 100);
});

it('leads from the workbench to the contents, and back from their header', async () => {
  await renderPage({ hash: '#q=quorum' });
  await click('button', 'All tools');
  expect(get('button', 'Fewer tools')).toBeVisible();
  await click('button', 'Contents');
  await click('button', 'All tools', get('dialog', 'Contents'));
  expect(getAll('dialog')).toEqual([]);
  expect(get('button', 'Fewer tools')).toBeVisible();
});

it('keeps a chapter’s step behind All tools, and offers a restart in another run', async () => {
  const { api } = await renderPage({ hash: '#ch=s11' });
  const intro = textOf('#headline');
  await clickButtons('All tools', 'Fewer tools');
  expect(headline().textContent).toBe(intro);
  await settled(api.open('busy'));
  await click('button', 'Start this step again');
  expect(headline().textContent).toBe(intro);
});

it('gives a puzzle’s hints one at a time, and reports a broken rule automatically', async () => {
  await renderPage({ hash: '#ch=s15.stop-commits' });
  await focus(get('button', 'Hint'));
  for (const count of [1, 2, 3]) {
    await press('Enter');
    expect(textOf('#headline + p')).toContain(`Hint ${count}/3`);
  }
  expect(textOf('#headline + p')).toContain('Kill A1, B1, and C1');
  expect(getAll('button', 'Hint')).toEqual([]);
  await activate('Kill the writer');
  expect(textOf('#headline + p')).toContain('Writer killed. You may only kill storage nodes');
  await click('button', 'Start over');
  expect(getAll('button', 'Hint')).toEqual([]);
  expect(headline()).not.toHaveTextContent('That breaks a rule.');
  await clickButtons('Show a solution', 'Check', 'Next lesson');
  expect(getAll('button', 'Stop all commits')).toEqual([]);
  expect(get('button', 'All tools')).toBeVisible();
});

it('leads from a bad practice seed to another problem of its kind', async () => {
  await renderPage({ hash: `#q=practice-page&seed=${'x'.repeat(65)}` });
  await click('button', 'Open another practice problem');
  expect(headline()).toHaveTextContent(/^What is row/);
});

it('reads or reports the files that are dropped together outside the drill', async () => {
  const [clusters = '', instances = ''] = describeCluster([
    'a 1 r6g.xlarge',
    'b 1 r6g.xlarge',
    'c 0 r6g.large',
  ]).map((output) => JSON.stringify(output));
  await renderPage({ hash: '#q=incidents' });
  await openFiles({ 'notes.txt': 'Notes', 'clusters.json': clusters });
  expect(pageText()).toContain('Only the first of 2 files was read.');
  await openFiles({
    'Pulumi.yaml': 'resources:\n  db:\n    type: aws:rds:Cluster\n',
    'clusters.json': clusters,
    'instances.json': instances,
    'notes.txt': 'Notes',
  });
  await runFramesUntil(() => pageText().includes('notes.txt: This is not JSON.'));
  expect(pageText()).toContain('Pulumi.yaml: This is a Pulumi program');
  expect(get('heading', /Found an Aurora MySQL cluster/)).toBeVisible();
  expect(get('heading', /Found three instances/)).toBeVisible();
});
