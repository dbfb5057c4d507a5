import { describe, expect, it, vi } from 'vitest';
import { HOME_START_POSITION } from '../../../scenario/home-run.ts';
import { encodeLink } from '../../../scenario/links/link.ts';
import { DEFAULT_RUN, findPreset } from '../../../scenario/presets.ts';
import { findRunMismatches } from '../../../web/questions/caption-claims/run-checks.testkit.ts';
import { createPausedTestApp, type TestApp } from '../../app.testkit.ts';
import { operateConsole } from '../../sql-console/sql-console.testkit.ts';
import { UNDONE_OUTCOME } from '../../sql-console/sql-runner.ts';
import { SANDBOX_SCREEN, SQL_SCREEN } from '../../store/navigation/screen.ts';
import { loadDetails } from '../details/load-details.ts';
import { SandboxPresenter } from '../sandbox-presenter.ts';
import { TrackFeed } from '../track/track-feed.ts';
import { SLOW_RUNS } from './slow-clusters.testkit.ts';

await loadDetails();

const UPDATE = "UPDATE shop.orders SET item = 'tea' WHERE id = 1000";
const SELECT = 'SELECT * FROM shop.orders WHERE id = 1000';
const TO_COMMIT = ['step.sent', 'step.stored', 'step.quorum', 'step.committed'];
const MAX_STEPS = 20;

function operate(test: TestApp) {
  const { app, frames } = test;
  const sql = operateConsole(test);
  const presenter = new SandboxPresenter(app.playing);
  const entries = () => app.store.getState().sessions.flatMap(({ history }) => history);
  const settle = async (action?: unknown): Promise<void> => {
    for (let idle = 0; idle < 3; idle = app.player.state() === 'paused' ? idle + 1 : 0) {
      await vi.dynamicImportSettled();
      frames.advance(500, 500);
    }
    await action;
  };
  /** Returns the caption, which must be true of the run. */
  const seen = () => {
    const { caption, moment } = presenter.screen();
    expect(findRunMismatches(caption.claim, { ...moment, run: app.player.run() })).toEqual([]);
    expect(`${caption.headline} ${caption.detail}`).toContain(caption.subject?.phrase ?? '');
    return caption;
  };
  return {
    ...sql,
    presenter,
    entries,
    settle,
    seen,
    /** Drags along the whole track, and returns its steps' names. */
    async drag() {
      const stepper = app.playing.stepper.loaded!;
      const track = new TrackFeed(app.player, frames, () => {}).trackOf(stepper.follower())!;
      for (let k = 0; k <= 30; k++) {
        await settle(stepper.seek(track.positionAt(k / 30)));
        seen();
      }
      return track.steps.map(({ label }) => label);
    },
    next: () => settle(presenter.controls.forward()),
    kill: (target: string) => settle(presenter.controls.act({ op: 'crash', target })),
    stepThrough: (index = -1) =>
      settle(app.stepThrough(app.sqlRunner.interventionOf(entries().at(index)!.id)!)),
    /** Returns the captions from here to the last step. */
    async walk() {
      const captions = [seen()];
      while (presenter.screen().steps?.action !== 'return' && captions.length < MAX_STEPS) {
        await settle(presenter.controls.forward());
        captions.push(seen());
      }
      return { ids: captions.map(({ id }) => id), captions, last: captions.at(-1)! };
    },
  };
}

async function openWorkbench(...statements: readonly string[]) {
  const page = operate(await createPausedTestApp({ reducedMotion: true, hidesTools: true }));
  page.store.getState().setHidesTools(false);
  for (const statement of statements) await page.run(statement);
  return page;
}

async function walk(...statements: readonly string[]) {
  const page = await openWorkbench(...statements);
  await page.stepThrough();
  return page.walk();
}

describe('the steps of a typed statement', () => {
  it.each([
    [UPDATE, '“tea” is only', 'changed row #1000'],
    ["INSERT INTO shop.orders VALUES (901, 'pen')", '“pen” is only', 'added row #901'],
    ['DELETE FROM shop.orders WHERE id = 1000', 'The change is only', 'row #1000 as deleted'],
  ])('follows %s to its commit', async (statement, headline, detail) => {
    const { ids, captions } = await walk(statement);
    expect(ids).toEqual(['step.statement', 'step.in-memory', ...TO_COMMIT]);
    expect(captions[0]?.sql).toBe(statement);
    expect(captions[1]?.headline).toContain(headline);
    expect(captions[1]?.detail).toContain(detail);
  });

  it.each(Object.entries(SLOW_RUNS))('follows a script to its commits with %s', async (_, run) => {
    const page = await openWorkbench();
    await page.settle(page.player.open(run, HOME_START_POSITION));
    // The workload leaves this row alone.
    const [update, select] = [UPDATE, SELECT].map((sql) => sql.replace('1000', '2000'));
    await page.run(`${update}; ${select}`);
    await page.stepThrough(0);
    const { ids, captions } = await page.walk();
    expect(captions.find(({ sql }) => sql)?.sql).toBe(update);
    expect(ids).toContain('step.committed');
    expect(captions.at(-1)?.claim.valueRead).toBe('tea');
  });

  it('follows one row of many, and counts the rest', async () => {
    const { last } = await walk('DELETE FROM shop.orders WHERE id >= 1500 AND id < 1560');
    expect(last.detail).toContain('row #1500, one of six rows on two pages');
  });

  it('follows one page of a scan, and counts the pages as the cost line does', async () => {
    const page = await openWorkbench();
    const outcome = await page.run('SELECT * FROM shop.orders');
    const count = outcome.kind === 'result' ? outcome.cost?.pagesFromStorage : 0;
    expect(count).toBeGreaterThan(12);
    await page.stepThrough();
    const { ids, last } = await page.walk();
    expect(ids.filter((id) => id === 'read.request')).toHaveLength(1);
    expect(last.detail).toContain(`${count} pages from storage`);
  });

  it('shows the second of two equal SELECTs as a cache hit', async () => {
    const page = await openWorkbench(SELECT, SELECT);
    await page.stepThrough(0);
    expect(page.seen().id).toBe('read.request');
    await page.settle(page.app.director.escape());
    await page.stepThrough(1);
    expect((await page.walk()).ids).toEqual(['read.cached', 'result.plain']);
  });

  it.each([
    ['DELETE FROM shop.orders WHERE id = 7', 'step.unchanged'],
    ['COMMIT', 'step.unchanged'],
    ["INSERT INTO shop.orders VALUES (901, 'pen'), (1000, 'ink')", 'step.failed'],
    ['SELECT * FROM nowhere', 'read.failed'],
  ])('ends %s without a commit', async (statement, id) => {
    expect((await walk(statement)).last.id).toBe(id);
  });

  it('gives a COMMIT the rows of its transaction', async () => {
    const { ids, captions, last } = await walk(
      ...['BEGIN', UPDATE, 'DELETE FROM shop.orders WHERE id = 1500', 'COMMIT'],
    );
    expect(ids).toEqual(['typed.commit-record', ...TO_COMMIT]);
    expect(captions[0]?.detail).toContain('two rows');
    expect(last.headline).toContain('“tea” is committed');
  });

  it('goes through a script statement by statement', async () => {
    const { ids } = await walk(`BEGIN; ${UPDATE}; COMMIT; ${SELECT}`);
    expect(ids.slice(1)).toEqual([
      ...['step.in-memory', 'typed.open', 'typed.commit-record', ...TO_COMMIT],
      ...['read.cached', 'result.plain'],
    ]);
  });

  it.each([[[]], [['BEGIN', UPDATE.replace('tea', 'jam')]]])(
    'starts after the writes that changed nothing, following %j',
    async (earlier) => {
      const noMatch = 'DELETE FROM shop.orders WHERE id = 7';
      const { captions } = await walk(...earlier, `${noMatch}; ${UPDATE}; ${noMatch}`);
      expect(captions.find(({ sql }) => sql)?.sql).toBe(UPDATE);
    },
  );

  it('follows a row with a text key and a long value in a new table', async () => {
    const { captions, last } = await walk(
      'CREATE TABLE shop.notes (name VARCHAR(20) PRIMARY KEY, body VARCHAR(200))',
      `INSERT INTO shop.notes VALUES ('Ada', '${'long '.repeat(30)}')`,
    );
    expect(captions.find(({ id }) => id === 'step.in-memory')?.detail).toMatch(/added row ada/i);
    expect(last.headline).toMatch(/^“(long ){7}long…” is committed/);
  });

  it('waits for a lock until the other session commits', async () => {
    const page = await openWorkbench('BEGIN', UPDATE);
    const other = page.store.getState().openSession('cluster');
    await page.run(UPDATE.replace('tea', 'jam'), other);
    await page.run('COMMIT', other - 1);
    await page.stepThrough();
    expect((await page.walk()).ids).toEqual(['typed.locked', 'step.in-memory', ...TO_COMMIT]);
  });

  it('ends a COMMIT whose writer has already failed', async () => {
    const page = await openWorkbench('BEGIN', UPDATE);
    page.player.executeAct({ op: 'crash', target: 'W' });
    await page.run('COMMIT');
    await page.stepThrough();
    expect((await page.walk()).ids).toEqual(['typed.refused', 'step.failed']);
  });

  it.each([
    [[], 'step.failed'],
    [["SET aurora_replica_read_consistency = 'session'"], 'step.committed'],
  ])('starts at the replica that a write was sent to, after %j', async (setup, end) => {
    const page = await openWorkbench();
    page.store.getState().setEndpoint(page.store.getState().activeSession, 'R1');
    for (const statement of [...setup, UPDATE]) await page.run(statement);
    await page.stepThrough();
    const { ids } = await page.walk();
    expect([ids[0], ids.at(-1)]).toEqual(['typed.at-replica', end]);
  });

  it('loses an open transaction with its writer, although the statement had its reply', async () => {
    const page = await openWorkbench('BEGIN', UPDATE);
    await page.stepThrough();
    expect((await page.walk()).last.id).toBe('typed.open');
    await page.kill('W');
    expect((await page.walk()).last.id).toBe('failover.write-lost');
  });

  it('predicts no stall for a statement that does not commit', async () => {
    const page = await openWorkbench(SELECT, 'BEGIN', UPDATE);
    await page.stepThrough();
    for (const node of ['A1', 'B1', 'C1']) await page.kill(node);
    expect((await page.walk()).ids).toEqual(['typed.after-act', 'typed.open']);
  });
});

describe('a write of many rows or protection groups', () => {
  const ALL_ROWS = "UPDATE shop.orders SET item = 'tea'";

  async function stepTo(id: string, preset: string, statement: string) {
    const run = { ...DEFAULT_RUN, scenario: findPreset(preset)! };
    const hash = encodeLink({ run, at: { timeUs: 0, n: 0 }, play: false, title: '', ui: {} });
    const page = operate(await createPausedTestApp({ hash, reducedMotion: true }));
    await page.run(statement);
    await page.stepThrough();
    for (let k = 0; k < MAX_STEPS && page.seen().id !== id; k++) await page.next();
    expect(page.seen().id).toBe(id);
    return page;
  }

  it.each([
    ['one-row', 'id >= 2000'],
    ['quiet', 'id >= 2000'],
    ['quiet', 'id > 0'],
  ])('shows the value in the logs of %s, where %s', async (preset, where) => {
    const page = await stepTo('step.stored', preset, `${ALL_ROWS} WHERE ${where}`);
    for (const id of TO_COMMIT.slice(1)) {
      const { model, moment } = page.presenter.screen();
      const { lsn, value } = model.log.valueRecord!;
      expect([page.seen().id, value]).toEqual([id, 'tea']);
      expect(model.log.columns.map((column) => column.lsn)).toContain(lsn);
      expect(moment.write?.logged.find((each) => each.lsn === lsn)?.group).toBe(moment.group.id);
      await page.next();
    }
  });

  it.each(['step.in-memory', 'step.sent'])(
    'is about the group that blocks, after kills at %s',
    async (id) => {
      const page = await stepTo(id, 'quiet', ALL_ROWS);
      const expectBlocked = (captionId: RegExp): void => {
        const { group } = page.presenter.screen().moment;
        expect(page.seen().id).toMatch(captionId);
        expect(page.seen().detail).toMatch(
          new RegExp(`^Every protection group.* group ${group.id}`),
        );
        expect(group.writesOk).toBe(false);
      };
      for (const node of ['A1', 'B1', 'C1']) await page.kill(node);
      expectBlocked(/^step.will-stall/);
      for (let k = 0; k < MAX_STEPS && page.presenter.screen().steps?.action === 'step'; k++)
        await page.next();
      expectBlocked(/^step.stuck/);
      await page.next();
      expectBlocked(/^step.can-commit/);
      expect((await page.walk()).last.id).toBe('step.committed');
    },
  );
});

describe('the way back to the SQL', () => {
  it('returns to the view, the position and the results', async () => {
    const page = await openWorkbench(UPDATE, SELECT);
    page.store.getState().setTab('log');
    const [at, outcomes] = [page.player.position(), page.outcomes()];
    await page.stepThrough(0);
    await page.walk();
    expect(page.store.getState().screen).toEqual({ kind: 'workbench', view: 'log' });
    expect(page.presenter.screen().steps?.label).toBe('Back to the SQL');
    await page.next();
    expect(page.store.getState()).toMatchObject({ hidesTools: false, tab: 'log', panel: 'sql' });
    expect([page.player.position(), page.outcomes()]).toEqual([at, outcomes]);
  });

  it.each([false, true])('shows the results after a kill (undone: %s)', async (undoes) => {
    const page = await openWorkbench(UPDATE, SELECT);
    const outcomes = page.outcomes();
    await page.stepThrough(0);
    await page.next();
    await page.kill('W');
    expect((await page.walk()).last.id).toBe('failover.write-lost');
    if (undoes) await page.settle(page.presenter.controls.undo());
    await page.settle(page.app.director.escape());
    const lost = [expect.objectContaining({ kind: 'problem' }), UNDONE_OUTCOME];
    expect(page.outcomes()).toEqual(undoes ? outcomes : lost);
  });

  it('returns to the SQL when the statement itself is undone', async () => {
    const page = await openWorkbench(UPDATE);
    await page.stepThrough();
    await page.settle(page.presenter.controls.undo());
    expect(page.app.playing.stepper.isActive()).toBe(false);
    expect(page.player.run().interventions).toEqual([]);
  });

  it('keeps the step in a reload, and then finds the later results', async () => {
    const first = operate(await createPausedTestApp({ hash: '#q=own', reducedMotion: true }));
    for (const statement of [UPDATE, SELECT]) await first.run(statement);
    await first.stepThrough(0);
    await first.next();
    const caption = first.seen();
    const page = operate(await first.reload());
    await page.settle();
    expect(page.seen()).toEqual(caption);
    await page.settle(page.app.director.escape());
    expect(page.store.getState()).toMatchObject({ screen: SQL_SCREEN, panel: 'sql' });
    expect(page.outcomes()).toEqual(first.outcomes());
  });

  it('goes on without the tools, and waits during another view or after “All tools”', async () => {
    const page = await openWorkbench(UPDATE);
    await page.stepThrough();
    const [caption, { setHidesTools, setTab }] = [page.seen(), page.store.getState()];
    setTab('log');
    expect(page.app.playing.stepper.isActive()).toBe(false);
    setTab('cluster');
    expect(page.seen()).toEqual(caption);
    setHidesTools(true);
    expect(page.seen()).toEqual(caption);
    setHidesTools(false);
    expect(page.app.playing.stepper.isActive()).toBe(false);
    setHidesTools(true);
    expect(page.seen()).toEqual(caption);
  });

  it.each(['s', 'o'])(
    'opens a step “%s” of release 1.2, and leaves it by Escape',
    async (letter) => {
      const first = await openWorkbench(UPDATE, SELECT);
      await first.stepThrough(0);
      const step = `${first.app.playing.stepSelection.getState()}`.replace('s', letter);
      const link = { run: first.player.run(), at: first.player.position(), play: false, title: '' };
      const hash = `${encodeLink({ ...link, ui: { step } })}&simple=1`;
      const page = operate(await createPausedTestApp({ hash, reducedMotion: true }));
      await page.settle();
      expect([page.store.getState().screen, page.seen()]).toEqual([SANDBOX_SCREEN, first.seen()]);
      await page.settle(page.app.commands.find(({ id }) => id === 'escape')?.run());
      expect(page.store.getState()).toMatchObject({ screen: SQL_SCREEN, panel: 'sql' });
      expect(page.outcomes()).toEqual(first.outcomes());
    },
  );

  it('lists each statement once after Back, and resumes the step after Forward', async () => {
    const page = await openWorkbench(UPDATE, SELECT);
    const entries = page.entries();
    await page.stepThrough(0);
    await page.next();
    const caption = page.seen();
    await page.settle(page.address.back());
    expect(page.app.playing.stepper.isActive()).toBe(false);
    expect(page.entries()).toEqual(entries);
    await page.settle(page.address.forward());
    expect(page.seen()).toEqual(caption);
  });
});

it.each([
  ['Commit', [UPDATE]],
  ['Result', [SELECT]],
  ['Not committed', ['BEGIN', UPDATE]],
  ['Commit', ['BEGIN', UPDATE, 'COMMIT']],
  ['Commit', ["UPDATE shop.orders SET item = 'tea' WHERE id > 0"]],
])('the track ends at “%s” for %j, with true captions on the way', async (last, statements) => {
  const page = await openWorkbench(...statements);
  await page.stepThrough();
  expect((await page.drag()).at(-1)).toBe(last);
  expect(page.presenter.screen().steps?.action).toBe('return');
});
