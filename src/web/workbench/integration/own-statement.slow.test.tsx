import { describe, expect, it } from 'vitest';
import type { DisplayItem } from '../../../graphics/scene/drawing/display-list.ts';
import { readCount, sceneTexts } from '../../../graphics/scene/texts.testkit.ts';
import { writeWordAct } from '../../../lessons/captions/stepper/word-acts.ts';
import { clickButtons, mainButton } from '../../../tests/kit/lessons.testkit.ts';
import { currentPage, renderPage, settle, user } from '../../../tests/kit/render.testkit.tsx';
import { runSql, submitSql } from '../../../tests/kit/sql.testkit.ts';
import {
  advanceMs,
  captionRegion,
  click,
  fill,
  get,
  getAll,
  intervene,
  pressOn,
  readView,
  reopenLink,
} from '../../../tests/kit/workbench.testkit.ts';

const UPDATE = "UPDATE shop.orders SET item = 'mango' WHERE id = 2000";
const NO_MATCH = 'DELETE FROM shop.orders WHERE id = 7';
const DUPLICATE = 'INSERT INTO shop.orders (id) VALUES (2000)';

const IDLE_RUN = { id: 'one-group', config: { workload: { on: false } } };

const pictureItems = () => currentPage().api.api.displayList() as readonly DisplayItem[];

const pictureTexts = (): string[] =>
  pictureItems().flatMap((item) => (item.kind === 'text' ? item.text : []));

const hasPageRead = (): boolean => pictureItems().some(({ id }) => /\.(built|copy)-tag$/.test(id));

const hasCheckMark = (): boolean => pictureItems().some(({ id }) => id.endsWith('.heard'));

const viewText = (): string => sceneTexts(currentPage().viewExports.snapshot('light')!).join(' ');

const followed = () => getAll('region', 'Followed statement')[0]?.textContent ?? null;

describe('the user’s word', () => {
  async function writeWordAndOpenTools() {
    await renderPage({ hash: '#q=home' });
    await fill(get('textbox', /word/i), 'mango');
    while (mainButton().textContent !== 'Follow it to the page') {
      await user.click(mainButton());
      await settle();
    }
    await clickButtons('All tools');
  }

  it('stays the followed row in the workbench, also after the workload has resumed', async () => {
    await writeWordAndOpenTools();
    expect(get('tablist', 'Panels')).toBeVisible();
    expect(followed()).toContain('your SELECT of order #2000');
    expect(pictureTexts()).toEqual(expect.arrayContaining(['You', '“mango”']));
    // The workload's refused write has no acks, but it is not the subject.
    expect(pictureTexts()).not.toContain('0');
    const { commits } = readView().counters;
    await advanceMs(300);
    expect(readView().counters.commits).toBeGreaterThan(commits);
    expect(pictureTexts()).toEqual(expect.arrayContaining(['You', '“mango”']));
  });

  it('returns to its step without the tools, and is left by playing the first screen', async () => {
    await writeWordAndOpenTools();
    await click('tab', 'Log');
    await clickButtons('Fewer tools');
    expect(mainButton()).toHaveTextContent('Follow it to the page');
    await clickButtons('Back to live', 'Play', 'All tools');
    expect(followed()).toBeNull();
  });
});

describe('a typed statement', () => {
  it('is followed until the user returns to the workload, which a link keeps', async () => {
    await renderPage();
    expect(followed()).toBeNull();
    await runSql(UPDATE);
    await advanceMs(50);
    await reopenLink();
    expect(followed()).toContain('your UPDATE of order #2000');
    expect(pictureTexts()).toContain('“mango”');
    await clickButtons('Follow the workload');
    expect(pictureTexts()).not.toContain('You');
    await reopenLink();
    expect(followed()).toBeNull();
    await runSql('DELETE FROM shop.orders WHERE id = 1850');
    expect(followed()).toContain('your DELETE of order #1850');
  });

  it('is the last of a script that ran, and a scan names its table', async () => {
    await renderPage();
    await runSql(`${UPDATE}; DROP TABLE shop.missing; DELETE FROM shop.orders WHERE id = 1850`);
    expect(followed()).toContain('your UPDATE of order #2000');
    await runSql('SELECT COUNT(*) FROM shop.orders');
    expect(followed()).toContain('your SELECT on orders');
  });

  it.each([
    `${UPDATE}; ${NO_MATCH}; ${NO_MATCH}`,
    `${UPDATE}; ${UPDATE}`,
    `${UPDATE}; ${DUPLICATE}`,
    `BEGIN; ${UPDATE}; ${NO_MATCH}; COMMIT`,
  ])('is the write that changed a row in %s', async (script) => {
    await renderPage({ run: IDLE_RUN });
    await runSql(script);
    expect(followed()).toContain('your UPDATE of order #2000');
    expect(pictureTexts().join()).toContain('committed');
    expect(readCount(pictureItems())).toMatch(/acks, needs 4/);
  });

  it.each([NO_MATCH, DUPLICATE])('has no acks after %s, until the next write', async (sql) => {
    await renderPage({ run: IDLE_RUN });
    await runSql(UPDATE);
    await runSql(sql);
    expect(readCount(pictureItems())).toBe('6 nodes up');
    await intervene({ op: 'write', count: 1 });
    await advanceMs(50);
    expect(readCount(pictureItems())).toMatch(/acks, needs 4/);
  });

  it('is marked in the Log and Space-time views', async () => {
    await renderPage({ run: 'one-group' });
    await runSql(UPDATE);
    await clickButtons('your UPDATE of order #2000');
    for (const [view, label] of [
      ['Log', 'your “mango”: committed'],
      ['Space-time', 'your UPDATE'],
    ] as const) {
      await click('tab', view);
      expect(viewText()).toContain(label);
    }
  });

  it.each([
    ['COMMIT', 'committed'],
    ['ROLLBACK', 'rolled back'],
  ])('in a transaction shows the outcome of a later %s', async (end, outcome) => {
    await renderPage({ run: 'one-group' });
    for (const statement of ['BEGIN', UPDATE]) await runSql(statement);
    expect(pictureTexts()).toContain('uncommitted');
    await runSql(end);
    expect(pictureTexts().join(' ')).toMatch(new RegExp(`\\b${outcome}`));
    expect(followed()?.includes('Now the row has “book”')).toBe(end === 'ROLLBACK');
  });

  it('was overwritten if a recovery kept it, although its client was not told', async () => {
    await renderPage({ run: IDLE_RUN });
    await intervene(writeWordAct(2000, 'mango'));
    const write = () => currentPage().player.writes().own[0];
    while (!write()?.commitLsn || write()!.groups[0]!.stored.length < 4) await advanceMs(0.02);
    expect(write()?.isConfirmed).toBe(false);
    await intervene({ op: 'crash', target: 'W' });
    await intervene({ op: 'restore', target: 'W' });
    await advanceMs(500);
    await intervene({ ...writeWordAct(2000, 'lamp'), session: 7, text: '' });
    await advanceMs(50);
    expect(followed()).toContain('After a later write, the row has “lamp”.');
  });

  it('says so if a later write changes its row, and when the status is about another write', async () => {
    await renderPage({ run: IDLE_RUN });
    await runSql(UPDATE);
    expect(followed()).not.toContain('later write');
    expect(captionRegion()).toHaveTextContent('The SQL has its reply.');
    await intervene({ ...writeWordAct(2000, 'lamp'), session: 7, text: '' });
    await advanceMs(10);
    expect(followed()).toContain('After a later write, the row has “lamp”.');
    await intervene({ op: 'write', count: 1 });
    for (let k = 0; k < 40 && readView().volume.allocated === readView().volume.vdl; k++)
      await advanceMs(0.2);
    await advanceMs(0.3);
    expect(captionRegion()).toHaveTextContent('Sent one write.');
  });

  it('draws no page read for a SELECT that the cache answers', async () => {
    await renderPage({ run: IDLE_RUN });
    const select = 'SELECT * FROM shop.orders WHERE id = 1010';
    await runSql('SELECT * FROM shop.orders');
    expect(await runSql(select)).not.toHaveTextContent('none from storage');
    expect(hasPageRead()).toBe(true);
    expect(await runSql(select)).toHaveTextContent('none from storage');
    expect(hasPageRead()).toBe(false);
  });

  it('can be stepped through while it waits for a write quorum', async () => {
    await renderPage({ run: 'one-group' });
    await runSql(UPDATE.replace('mango', 'lemon'));
    for (const target of ['A1', 'B1', 'C1']) await intervene({ op: 'crash', target });
    await click('button', 'Step through it', await submitSql(UPDATE));
    for (let k = 0; k < 6 && !/^Restart/.test(mainButton().textContent); k++) {
      await user.click(mainButton());
      await settle();
    }
    expect(mainButton()).toHaveTextContent(/^Restart/);
  });

  it('offers no steps while it is queued behind another', async () => {
    await renderPage({ run: IDLE_RUN });
    for (const target of ['A1', 'B1', 'C1']) await intervene({ op: 'crash', target });
    await submitSql(UPDATE);
    const queued = await submitSql(UPDATE.replace('mango', 'lemon'));
    expect(queued).toHaveTextContent('Waiting for the previous statement.');
    expect(queued).not.toHaveTextContent('Step through it');
  });

  it('leads back to the moment of its result', async () => {
    const { api } = await renderPage();
    await runSql(UPDATE);
    await advanceMs(100);
    const laterUs = api.time();
    await clickButtons('your UPDATE of order #2000');
    expect(api.time()).toBeLessThan(laterUs - 90_000);
    expect(pictureTexts().join(' ')).toContain('committed');
  });

  it('does not hide that the workload’s writes are blocked', async () => {
    await renderPage({ run: 'one-group' });
    await runSql(UPDATE);
    await advanceMs(10);
    expect(hasCheckMark()).toBe(true);
    for (const target of ['A1', 'B1', 'C1']) await intervene({ op: 'crash', target });
    await advanceMs(100);
    expect(pictureTexts()).toEqual(expect.arrayContaining(['3', 'You']));
    expect(hasCheckMark()).toBe(false);
  });
});

describe('with several protection groups', () => {
  const expectPictureOf = (group: number | 'all') =>
    expect(pictureTexts().join(' ')).toMatch(new RegExp(`(group|PG) ${group}\\b`));

  it('the picture names the group in focus after a statement that writes to all', async () => {
    await renderPage({ run: 'first-write' });
    await runSql("UPDATE shop.orders SET item = 'all' WHERE id > 1000");
    for (let k = 0; k < 20; k++) {
      expectPictureOf(currentPage().store.getState().focusGroup);
      await advanceMs(0.3);
    }
  });

  it('the picture shows the group of the user’s row, until they choose another', async () => {
    await renderPage({ run: 'first-write' });
    await runSql(UPDATE);
    const { row } = currentPage().ownStatement.current()!;
    const own = readView().groups.find(({ lastPage }) => row!.page <= lastPage)!.id;
    for (let k = 0; k < 12; k++) {
      await advanceMs(1.7);
      expect(currentPage().store.getState().focusGroup).toBe(own);
      expectPictureOf(own);
    }
    await user.selectOptions(get('combobox', 'Protection group'), '0');
    expectPictureOf(0);
    await pressOn(/^Copy of group 1 slot . on A3/, 'Enter');
    expect(get('combobox', 'Protection group')).toHaveValue('1');
  });
});
