import { describe, expect, it } from 'vitest';
import { toggleCopy } from '../../analysis/edited-log/edits.ts';
import { TERABYTE_FRAGMENT } from '../../lessons/names.ts';
import { createHomeRun, HOME_START_POSITION } from '../../scenario/home-run.ts';
import { DEFAULT_LINK, encodeLink } from '../../scenario/links/link.ts';
import { CLUSTER_ENDPOINT } from '../../sim/aurora/volume/topology.ts';
import { createTestApp, type TestApp } from '../app.testkit.ts';
import { startOver } from '../run/start-over.ts';
import { HOME_FRAGMENT } from '../url/fragment.ts';

const visit = (hash = HOME_FRAGMENT) => createTestApp({ hash, reducedMotion: true });
const targetsOf = ({ interventions }: ReturnType<typeof createHomeRun>) =>
  interventions.map(({ act }) => ('target' in act ? act.target : act.op));
const killed = ({ app }: TestApp) => targetsOf(app.player.run());
const branched = ({ app }: TestApp) => app.player.branches().map(({ run }) => targetsOf(run));
const toasts = ({ app }: TestApp) => app.store.getState().toasts.map(({ text }) => text);
const undo = ({ app }: TestApp) => app.commands.find(({ id }) => id === 'undo')?.run();

function kill({ app: { player } }: TestApp, target: string): void {
  player.executeAct({ op: 'crash', target });
  player.seek({ timeUs: player.position().timeUs + 5_000, n: 0 });
}

/** Kills A1 and C1, and leaves a branch in which A1 and B1 were killed. */
function branch(page: TestApp): void {
  kill(page, 'A1');
  const fork = page.app.player.position();
  kill(page, 'B1');
  page.app.player.seek(fork);
  kill(page, 'C1');
}

async function go({ app, frames }: TestApp, navigate: () => unknown): Promise<void> {
  await navigate();
  await app.links.settled();
  await app.player.settled();
  frames.advance(1_000);
}

const clickLogo = (page: TestApp) => go(page, () => page.app.links.open(HOME_FRAGMENT));

describe('a reload', () => {
  it('keeps the branches, Undo and Redo, also a second time', async () => {
    const page = await visit();
    branch(page);
    kill(page, 'A2');
    page.app.player.undo();
    const reloaded = await (await page.reload()).reload();
    const { player } = reloaded.app;
    expect(player.history()).toEqual(page.app.player.history());
    expect(player.hash()).toBe(page.app.player.hash());
    player.redo();
    expect(killed(reloaded)).toEqual(['A1', 'C1', 'A2']);
    player.switchToBranch(1);
    // A branch is named after its first own act, which is found by identity.
    expect(player.branches()[0]?.title).toContain('C1');
    expect(killed(reloaded)).toEqual(['A1', 'B1']);
  });

  it.each(['10 GB', '1 TB'] as const)('at %s keeps the other size’s experiment', async (size) => {
    const page = await visit(size === '1 TB' ? HOME_FRAGMENT : TERABYTE_FRAGMENT);
    branch(page);
    const hash = page.app.player.hash();
    await go(page, () => page.app.sizes.open(size));
    const reloaded = await (await page.reload()).reload();
    expect(killed(reloaded)).toEqual([]);
    await go(reloaded, () => reloaded.app.sizes.open(size === '1 TB' ? '10 GB' : '1 TB'));
    expect([reloaded.app.player.hash(), branched(reloaded)]).toEqual([hash, [['A1', 'B1']]]);
  });

  it('keeps the way back from “Start over”', async () => {
    const page = await visit(TERABYTE_FRAGMENT);
    kill(page, 'A1');
    const at = page.app.player.position();
    await go(page, () => startOver(page.app.player));
    const reloaded = await page.reload();
    await go(reloaded, () => undo(reloaded));
    expect([killed(reloaded), reloaded.app.player.position()]).toEqual([['A1'], at]);
  });

  it('keeps each session’s unsent SQL and endpoint, but not what has run', async () => {
    const page = await visit('#q=own');
    const { activeSession: first, setDraft, openSession } = page.app.store.getState();
    setDraft(first, 'SELECT 1');
    await page.app.sqlRunner.run(first);
    const second = openSession('R1');
    setDraft(second, 'SELECT * FROM');
    const state = (await page.reload()).app.store.getState();
    expect(state.sessions).toMatchObject([
      { id: first, draft: '' },
      { id: second, endpoint: 'R1', draft: 'SELECT * FROM' },
    ]);
    expect([state.activeSession, state.openSession(CLUSTER_ENDPOINT)]).toEqual([
      second,
      second + 1,
    ]);
  });

  it('on another screen keeps the edited log', async () => {
    const page = await visit('#q=log');
    const editor = page.app.lessons.log.editor()!;
    editor.edit(toggleCopy(editor.state().log, 509, 'A1'));
    await clickLogo(page);
    const { log } = (await page.reload()).app.lessons;
    await log.edit();
    expect([log.editor()?.address(), editor.canUndo()]).toEqual([editor.address(), true]);
    expect(editor.address()).toContain('&log=');
  });

  it.each(['{', '7', '{"ids":[1],"histories":{}}'])('ignores stored work like %s', async (text) => {
    const page = await visit();
    branch(page);
    page.address.unload();
    for (const key of ['branches', '10 GB', 'sql', 'lost'])
      page.address.writeSession(`redoscope:kept:${key}`, text);
    const reloaded = await createTestApp({ address: page.address });
    expect([killed(reloaded), branched(reloaded)]).toEqual([['A1', 'C1'], []]);
  });
});

describe('the logo', () => {
  it.each([HOME_FRAGMENT, TERABYTE_FRAGMENT, '#q=own'])('is one Undo from %s', async (hash) => {
    const page = await visit(hash);
    branch(page);
    const before = [page.app.player.hash(), branched(page)];
    await clickLogo(page);
    await clickLogo(page);
    expect(page.app.player.run()).toEqual(createHomeRun());
    const reloaded = await page.reload();
    await go(reloaded, () => undo(reloaded));
    expect([reloaded.app.player.hash(), branched(reloaded)]).toEqual(before);
  });

  it('in a lesson is one Undo from the first screen’s experiment', async () => {
    const page = await visit();
    kill(page, 'A1');
    await go(page, () => page.app.questions.open('quorum'));
    await clickLogo(page);
    await go(page, () => undo(page));
    expect(killed(page)).toEqual(['A1']);
  });

  it('at 1 TB keeps the experiment at 10 GB too', async () => {
    const page = await visit();
    kill(page, 'A1');
    await go(page, () => page.app.sizes.open('1 TB'));
    kill(page, 'C9');
    await clickLogo(page);
    page.app.player.undo(3);
    expect(killed(page)).toEqual(['A1']);
  });

  it('offers no Undo if there was no experiment', async () => {
    const page = await visit();
    await clickLogo(page);
    expect(page.app.player.canUndo()).toBe(false);
  });
});

it('a link shows only its own run, and Back returns to the branches, also after a reload', async () => {
  const page = await visit();
  branch(page);
  const link = { ...DEFAULT_LINK, run: page.app.player.run(), at: HOME_START_POSITION };
  await go(page, () => page.address.type(encodeLink(link)));
  expect([killed(page), branched(page)]).toEqual([['A1', 'C1'], []]);
  const reloaded = await page.reload();
  expect(branched(reloaded)).toEqual([]);
  await go(reloaded, reloaded.address.back);
  expect(branched(reloaded)).toEqual([['A1', 'B1']]);
});

it('a tour and a presentation start the first screen without the reader’s experiment', async () => {
  const page = await visit();
  const { links, player } = page.app;
  const tour = { title: 'Talk', moments: [{ link: HOME_FRAGMENT, caption: '' }] };
  for (const open of [() => links.openTour(tour), () => links.open(`${HOME_FRAGMENT}&present`)]) {
    kill(page, 'A1');
    await go(page, open);
    expect([killed(page), player.canUndo()]).toEqual([[], false]);
  }
});

it('a return from a lesson keeps the branches', async () => {
  const page = await visit('#q=own');
  branch(page);
  for (const name of ['quorum', 'own'] as const)
    await go(page, () => page.app.questions.open(name));
  expect(branched(page)).toEqual([['A1', 'B1']]);
});

it('typed SQL that an example or a closed session displaces can be restored', async () => {
  const page = await visit('#q=own');
  const { activeSession: first, ...actions } = page.app.store.getState();
  actions.setDraft(first, 'typed');
  for (const example of ['BEGIN', 'COMMIT']) actions.replaceDraft(first, example);
  const second = actions.openSession(CLUSTER_ENDPOINT);
  actions.setDraft(second, 'closed');
  actions.closeSession(second);
  const { store } = (await page.reload()).app;
  expect(store.getState().replacedDrafts).toEqual(['typed', 'closed']);
  store.getState().setDraft(first, 'new');
  store.getState().replaceDraft(first, 'closed');
  expect(store.getState().replacedDrafts).toEqual(['new', 'typed']);
});

describe('without room in storage', () => {
  it('keeps the run and whatever fits, and names the rest before and after a reload', async () => {
    const page = await visit();
    page.address.quotaChars = 150_000;
    branch(page);
    const { activeSession, setDraft } = page.app.store.getState();
    setDraft(activeSession, '-'.repeat(149_990));
    page.frames.advance(2_000);
    expect(toasts(page)).toEqual([
      expect.stringContaining('but not the SQL that you have not run'),
    ]);
    kill(page, 'A2');
    const reloaded = await page.reload();
    expect(reloaded.app.player.hash()).toBe(page.app.player.hash());
    expect(branched(reloaded)).toEqual([['A1', 'B1']]);
    expect(toasts(reloaded)).toEqual([expect.stringContaining('could not keep the SQL')]);
    expect(toasts(await reloaded.reload())).toEqual([]);
  });

  it('warns only once there is work that a link does not hold', async () => {
    const page = await visit();
    page.address.quotaChars = 0;
    await go(page, () => kill(page, 'A2'));
    expect(toasts(page)).toEqual([]);
    await go(page, () => branch(page));
    expect(toasts(page)).toEqual([expect.stringContaining('but not your branches,')]);
    expect(killed(await page.reload())).toEqual(['A2', 'A1', 'C1']);
  });
});
