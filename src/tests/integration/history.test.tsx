import { within } from '@testing-library/react';
import { expect, it } from 'vitest';
import { encodeLink } from '../../scenario/links/link.ts';
import { DEFAULT_RUN } from '../../scenario/presets.ts';
import { passTime, renderPage, settle, settled } from '../kit/render.testkit.tsx';
import { click, get, openView, seek } from '../kit/workbench.testkit.ts';

const linkWithSeed = (seed: number): string =>
  encodeLink({ run: { ...DEFAULT_RUN, seed }, at: null, play: false, title: '', ui: {} });

it('updates the URL at most once a second during playback', async () => {
  const { api, tab } = await renderPage({ hash: linkWithSeed(11), reducedMotion: false, ui: null });
  const times: number[] = [];
  const write = tab.write.bind(tab);
  tab.write = (...args) => {
    times.push(performance.now());
    write(...args);
  };
  // Each speed change alters the URL. Change it about as often as a user could.
  for (let i = 0; i < 12; i++) {
    await settled(api.play(i % 2 === 0 ? 1_000 : 5_000));
    await passTime(50);
  }
  expect(times.length).toBeGreaterThan(1);
  for (const [i, at] of times.slice(1).entries()) expect(at - times[i]!).toBeGreaterThan(900);
  expect(api.state()).toMatchObject({ state: 'playing' });
});

it('moves between views with Back and Forward, and keeps the position', async () => {
  const { api, tab } = await renderPage();
  const selectedView = () => within(get('tablist', 'Views')).getByRole('tab', { selected: true });
  await seek(5_000);
  await click('tab', 'Log');
  await openView('Metrics');
  const position = api.position();
  for (const [move, view] of [
    [tab.back, 'Log'],
    [tab.back, 'Cluster'],
    [tab.forward, 'Log'],
  ] as const) {
    move();
    await settle();
    expect(selectedView()).toHaveAccessibleName(view);
  }
  expect(api.position()).toEqual(position);
});

it('shows a link’s title as plain text', async () => {
  const title = '<b>Look</b> at B1';
  const link = encodeLink({ run: DEFAULT_RUN, at: null, play: false, title, ui: {} });
  await renderPage({ hash: `${link}&simple=1` });
  expect(get('region', 'Link title')).toHaveTextContent(title);
});
