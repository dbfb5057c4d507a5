/** No key may cause a fault, or any other action, that the user did not choose. */
import { describe, expect, it } from 'vitest';
import { MAX_REPLICAS } from '../../sim/aurora/volume/topology.ts';
import { mainButton } from '../kit/lessons.testkit.ts';
import { currentPage, renderPage, runFramesUntil, user } from '../kit/render.testkit.tsx';
import {
  advanceMs,
  click,
  clusterButton,
  focus,
  get,
  getAll,
  inspector,
  intervene,
  press,
  pressOn,
  search,
  selectBySearch,
} from '../kit/workbench.testkit.ts';

const readOps = () =>
  currentPage()
    .player.run()
    .interventions.map(({ act }) => act.op);
const isPlaying = () => currentPage().player.isPlaying();
const readFocusedRole = () => document.activeElement?.role;

it('a caption’s link does not leave the focus on the Undo that takes its place', async () => {
  await renderPage({ hash: '#q=home' });
  await user.click(clusterButton(/^Kill A1(?!\d)/));
  await runFramesUntil(() => document.body.textContent.includes('Let Aurora repair it'));
  get('button', 'Let Aurora repair it').focus();
  await press('{Enter}');
  await runFramesUntil(() => !document.body.textContent.includes('Let Aurora repair it'));
  await press(' ');
  expect([readOps(), isPlaying()]).toEqual([['crash'], false]);
});

describe('Space after a click', () => {
  it.each(['#q=home', '#q=terabyte'])(
    'pauses at %s, but presses a node reached by key',
    async (hash) => {
      await renderPage({ hash });
      await press('k');
      await user.click(clusterButton(/^Kill A1(?!\d)/));
      expect(isPlaying()).toBe(true);
      await press(' ');
      expect([readOps(), isPlaying()]).toEqual([['crash'], false]);
      await pressOn(/^Restart A1(?!\d)/, ' ');
      expect(readOps()).toEqual(['crash', 'restore']);
    },
  );

  it('presses neither the inspector’s fault nor a menu’s first item or button', async () => {
    await renderPage();
    await selectBySearch('B2');
    await click('button', /^Kill/, inspector());
    await press(' ');
    await user.click(clusterButton(/^Storage node A1/));
    await press(' ');
    await click('menuitem', 'Slow it down');
    await press(' ', ' ');
    expect(readOps()).toEqual(['crash', 'slow']);
    expect(getAll('menu')).toEqual([]);
  });

  it('does not end the steps', async () => {
    const { stepper } = (await renderPage({ hash: '#q=home' })).app.playing;
    await click('button', 'Step through a write');
    await runFramesUntil(() => stepper.isActive() && !stepper.isSeeking());
    await user.click(clusterButton(/^Kill A1/));
    await press(' ', ' ');
    expect([readOps().at(-1), stepper.isActive()]).toEqual(['crash', true]);
  });

  it('toggles the records of a log', async () => {
    await renderPage({ hash: '#q=log' });
    const records = () =>
      [...document.querySelectorAll('[role=gridcell] > [aria-pressed]')].slice(-2);
    const read = () => records().map((each) => each.getAttribute('aria-pressed') === 'true');
    await user.click(records()[0]!);
    const before = read();
    await press(' ', 'ArrowRight', ' ');
    expect(read()).toEqual(before.map((isHeld) => !isHeld));
  });

  it('does not go on from one fault of the story to the next', async () => {
    await renderPage({ hash: '#q=failures' });
    await click('button', 'Kill zone C', get('contentinfo'));
    expect(mainButton()).toHaveTextContent('Kill B2');
    await press(' ');
    expect(readOps()).not.toContain('crash');
  });
});

it('a held key acts once, on a menu’s button, a machine and in Search', async () => {
  await renderPage();
  const hold = (key: string) => user.keyboard(`{${key}>4/}`);
  await pressOn(/^Storage node A1/);
  await hold('Enter');
  expect(get('menuitem', 'Kill A1')).toHaveFocus();
  await press('Escape');
  await pressOn(/^Kill A1/);
  await search('Faster');
  await hold('Enter');
  expect(clusterButton(/^Kill A1/)).toHaveFocus();
  expect(readOps()).toEqual([]);
  await hold('Enter');
  await pressOn(/^Storage node B1/);
  await hold('x');
  await selectBySearch('C1');
  await focus(get('button', 'More', inspector()));
  await hold(' ');
  expect(get('menu')).toBeVisible();
  expect(readOps()).toEqual(['crash', 'crash']);
});

describe('when the focused item goes', () => {
  it('a machine’s menu takes the focus, and “Back” does not lead to “Kill”', async () => {
    await renderPage({ run: { id: 'first-write', config: { workload: { on: false } } } });
    await intervene({ op: 'crash', target: 'W' });
    await pressOn(/^Replica R1/, 'm');
    await focus(get('menuitem', 'Fail over to it'));
    await advanceMs(9_000);
    expect(readFocusedRole()).toBe('menu');
    await press('Enter', 'End', 'Enter', 'Enter');
    expect(get('menuitem', 'More')).toHaveFocus();
    expect(readOps()).toEqual(['crash']);
  });

  it('the inspector’s menu takes the focus', async () => {
    await renderPage();
    await selectBySearch('R1');
    await focus(get('button', 'More', inspector()));
    await press('Enter');
    await focus(get('menuitem', /^Partition R1 from the control plane/));
    await intervene({ op: 'partition', from: ['R1'], to: ['control'], on: true });
    expect(readFocusedRole()).toBe('menu');
    await press('ArrowDown');
    expect(readFocusedRole()).toBe('menuitem');
  });

  it('Search offers no other action in its place', async () => {
    await renderPage();
    await intervene({ op: 'crash', target: 'B2' });
    await search('Restart B2');
    await intervene({ op: 'restore', target: 'B2' });
    await advanceMs(500);
    expect(getAll('option')[0]).toHaveAccessibleDescription(/no longer applies/);
    await press('Enter');
    expect(readOps()).toEqual(['crash', 'restore']);
  });

  it('the picture passes the focus to no fault', async () => {
    await renderPage({ hash: '#q=home' });
    // The offer keeps the focus until the last replica takes its place.
    for (let count = 1; count < MAX_REPLICAS; count++) {
      await pressOn(/^Add a replica/, 'Enter');
      await advanceMs(600);
    }
    expect(readOps()).toHaveLength(MAX_REPLICAS - 1);
    expect(document.activeElement).toHaveAccessibleName(/^(Actions for|Look inside)/);
  });
});

it('V selects the focused machine, as the help says', async () => {
  await renderPage();
  await pressOn(/^Storage node B2/, 'v');
  expect(get('heading', 'B2', inspector())).toBeVisible();
  expect(readOps()).toEqual([]);
  await press('?');
  expect(get('dialog')).toHaveTextContent(/Enter does what a click does.*V selects/);
});

it('the focused strip speaks only at rest, and Page Down sends no write', async () => {
  const { player } = (await renderPage({ hash: '#q=home' })).app;
  await intervene({ op: 'crash', target: 'B2' });
  await advanceMs(100);
  await click('button', 'Play', get('contentinfo'));
  const strip = get('slider', 'Time');
  await focus(strip);
  const [spoken, startUs] = [strip.ariaValueText, player.shownUs()];
  await runFramesUntil(() => player.shownUs() > startUs + 1_000, 100);
  expect(strip.ariaValueText).toBe(spoken);
  await press(' ');
  expect(strip.ariaValueText).not.toBe(spoken);
  await press('PageDown');
  expect(strip.ariaValueText).toContain('Enter steps through it');
  expect(readOps()).toEqual(['crash']);
});
