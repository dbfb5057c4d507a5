import { expect, it } from 'vitest';
import { DEFAULT_RUN } from '../../../scenario/presets.ts';
import { renderPage, runFramesUntil, settled, user } from '../../../tests/kit/render.testkit.tsx';
import {
  click,
  focus,
  get,
  press,
  pressOn,
  readFingerprint,
  readView,
  seek,
} from '../../../tests/kit/workbench.testkit.ts';

const WRITING = { scenario: 'first-write', seed: 7, interventions: [] };

const timeline = () => get('slider', 'Time');
const drawing = () => timeline().nextElementSibling;
const tooltip = () => drawing()?.nextElementSibling;

/** Returns the pointer's place at a fraction of the timeline's width. */
function pointAt(fraction: number, clientY = 32) {
  const target = timeline();
  target.getBoundingClientRect = () => new DOMRect(0, 0, target.clientWidth, 64);
  return { target, coords: { clientX: target.clientWidth * fraction, clientY } };
}

async function chooseTimeTool(role: string, name: RegExp): Promise<void> {
  await click('button', 'Simulated time tools');
  await click(role, name);
}

it('is a slider with an accessible value', async () => {
  await renderPage();
  await focus(timeline());
  await press('ArrowRight');
  expect(timeline().ariaValueText).toContain('milliseconds');
  await press('Home');
  expect(timeline()).toHaveValue('0');
});

it('shows the event at the time under the pointer', async () => {
  await renderPage({ run: DEFAULT_RUN });
  await seek(10_000);
  await seek(1_150);
  await user.pointer(pointAt(1_100 / 20_000));
  expect(tooltip()).toHaveTextContent(/1\.\d{3} ms.*acks LSN 1003/);
});

it('branches at an intervention in the past, and the previous branch can be restored', async () => {
  const { api } = await renderPage({ run: WRITING });
  await seek(16_000);
  const former = readFingerprint();
  await seek(6_000);
  await pressOn(/^Storage node B2/, 'x');
  expect(document.body).toHaveTextContent(
    'This starts a new branch. The previous one is kept under “What happened”.',
  );

  await click('button', 'Switch back');
  expect(readView().hosts.every(({ state }) => state === 'up')).toBe(true);
  await settled(api.seek(former.position));
  expect(readFingerprint()).toEqual(former);
});

it('shows the actions and what writes experienced, and remembers its scale', async () => {
  const interventions = [
    { at: { timeUs: 4_000, n: 0 }, act: { op: 'crash-zone', az: 'C' } },
    { at: { timeUs: 8_000, n: 0 }, act: { op: 'crash', target: 'B2' } },
  ];
  const { api, tab } = await renderPage({
    run: { ...WRITING, scenario: 'writes-and-reads', interventions },
  });
  await seek(18_000);
  expect(timeline().ariaValueText).toMatch(/B2”, writes: stopped for [\d.]+\sms so far/);
  expect(drawing()).toHaveTextContent(/12B2 killed.*Writes.*stopped for/);
  await user.pointer(pointAt(0.3));
  expect(tooltip()).toHaveTextContent('zone C');
  expect(tooltip()).not.toHaveTextContent('stopped');
  await user.pointer(pointAt(0.6));
  expect(tooltip()).toHaveTextContent('writes: stopped');
  const stem = document.querySelector<HTMLElement>('[data-kind=stem]')!;
  await user.pointer({
    ...pointAt(Number.parseFloat(stem.style.left) / 100 - 0.005, 8),
    keys: '[MouseLeft]',
  });
  expect(api.position().timeUs).toBe(4_000);

  await chooseTimeTool('menuitemcheckbox', /^Scale the timeline/);
  expect(get('menuitemcheckbox', /^Scale the timeline/)).toBeChecked();
  await press('Escape');
  await user.pointer({ ...pointAt(0.2), keys: '[MouseLeft]' });
  expect(api.position().timeUs).toBeGreaterThan(0);
  expect(api.position().timeUs).toBeLessThan(18_000);
  tab.unload();
  await renderPage({ tab });
  await click('button', 'Simulated time tools');
  expect(get('menuitemcheckbox', /^Scale the timeline/)).toBeChecked();
});

it('loops between two handles that can be moved by keyboard', async () => {
  const { app, api } = await renderPage({ run: WRITING, reducedMotion: false });
  await seek(10_000);
  await chooseTimeTool('menuitemcheckbox', /^Loop around/);
  await press('Escape');
  const [from, to] = [get('slider', 'Loop start'), get('slider', 'Loop end')];
  const loop = () => app.player.loop()!;
  const before = loop().fromUs;
  await focus(from);
  await press('ArrowLeft');
  expect(loop().fromUs).toBeLessThan(before);
  await press('k');
  await runFramesUntil(() => api.position().timeUs < 9_000, 100);
  expect(api.position().timeUs).toBeGreaterThanOrEqual(loop().fromUs);
  expect(api.position().timeUs).toBeLessThanOrEqual(loop().toUs);
  await press('k');
  await focus(to);
  await press('Delete');
  expect(from).not.toBeVisible();
  expect(timeline()).toHaveFocus();
});
