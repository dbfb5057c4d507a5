import { fireEvent } from '@testing-library/react';
import { expect, it, vi } from 'vitest';
import { PHONE } from '../../../tests/kit/media.testkit.ts';
import {
  currentPage,
  passTime,
  renderPage,
  runFramesUntil,
  settled,
  user,
} from '../../../tests/kit/render.testkit.tsx';
import {
  click,
  get,
  getAll,
  intervene,
  press,
  readView,
  seek,
  textsOf,
} from '../../../tests/kit/workbench.testkit.ts';
import { TimeTools } from '../playback/time-tools.tsx';

/**
 * A scenario in which failover takes about 30 seconds, from the writer's crash until the new writer
 * serves requests.
 */
const SLOW_FAILOVER = {
  id: 'quiet',
  config: {
    detection: {
      on: true,
      heartbeatUs: 1_000_000,
      segmentUs: 1_000_000,
      endpointUs: 5_000_000,
      instanceUs: 7_000_000,
    },
  },
};

const speed = () => get('button', /^Speed: /);
const playUntilPaused = () => runFramesUntil(() => currentPage().player.state() === 'paused', 100);

it('the speed is shown as text and can be changed by keyboard or menu', async () => {
  await renderPage({ ui: <TimeTools />, run: 'quiet' });
  expect(speed().textContent).toBe('1 ms per second');
  await press('>');
  expect(speed().textContent).toBe('5 ms per second');
  await press('<', '<');
  expect(speed().textContent).toBe('½ ms per second');
  await press('\\');
  expect(speed().textContent).toBe('1 ms per second');
  await user.click(speed());
  await click('menuitemradio', '50 ms');
  expect(speed().textContent).toBe('50 ms per second');
});

it('the speed button shows when playback cannot keep up', async () => {
  const { api } = await renderPage({ ui: <TimeTools />, run: 'busy', reducedMotion: false });
  // Each reading of the clock takes 5 ms, so every frame runs out of time.
  let nowMs = performance.now();
  vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 5));
  await settled(api.play(60_000_000));
  await runFramesUntil(() => speed().textContent.includes('slower'));
  expect(speed()).toHaveTextContent(/\d+× slower than set/);
  await user.click(speed());
  await click('menuitemradio', '1 ms');
  await runFramesUntil(() => !speed().textContent.includes('slower'));
  expect(speed().textContent).toBe('1 ms per second');
});

it('Skip idle time skips the waits in a failover, reports each skip, and shows the true time', async () => {
  const { api } = await renderPage({
    run: SLOW_FAILOVER,
    reducedMotion: false,
  });
  await seek(5_000);
  await intervene({ op: 'crash', target: 'W' });
  await user.click(speed());
  expect(get('menuitemcheckbox', /^Skip idle time/)).toBeChecked();
  await press('Escape', 'k');
  await runFramesUntil(() => /» skipped [\d.]+ m?s/.test(document.body.textContent), 100);
  await runFramesUntil(
    () => readView().instances.some(({ id, role }) => id === 'R1' && role === 'writer'),
    100,
  );
  await press('k');
  expect(api.position().timeUs).toBeGreaterThan(25_000_000);
  expect(document.body).toHaveTextContent(/2\d\.\d{3} s/);
});

it('at the end of a scripted run, the play button becomes Replay', async () => {
  const interventions = [{ at: { timeUs: 998_000, n: 0 }, act: { op: 'crash', target: 'B2' } }];
  const { api } = await renderPage({
    run: { scenario: 'quiet', seed: 41, interventions },
  });
  await seek(997_000);
  await press('k');
  await playUntilPaused();
  expect(api.position().timeUs).toBe(1_000_000);
  await click('button', 'Replay');
  expect(get('button', 'Pause')).toBeVisible();
  expect(api.position().timeUs).toBeLessThan(900_000);
});

it.each([
  ['a desktop', {}],
  ['a phone', PHONE],
])('playback can be set to pause on the fourth acknowledgment, on %s', async (_, device) => {
  await renderPage({ ...device });
  await click('button', 'Simulated time tools');
  await click('menuitem', /^Pause on/);
  const conditions = getAll('menuitemcheckbox');
  expect(textsOf(conditions)).toEqual([
    'The ack that completes a write quorum',
    'A commit',
    'A lost write quorum',
    'A gap in a copy’s log',
    'Any failure',
    'An event that matches the filter',
  ]);
  await user.click(conditions[0]!);
  expect(conditions[0]).toBeChecked();
  await press('Escape');
  await seek(1_250);
  await click('button', 'Play');
  await playUntilPaused();
  expect(readView().groups[0]!.meter!.acked).toBe(4);
});

/** Lets animations finish, and then asserts that no frame is requested for two seconds. */
async function expectNoFrameRequests(): Promise<void> {
  await passTime(2_000);
  const request = vi.spyOn(window, 'requestAnimationFrame');
  await passTime(2_000);
  expect(request).not.toHaveBeenCalled();
}

it('a paused page requests no animation frames', async () => {
  const { api } = await renderPage({ reducedMotion: false });
  await click('button', 'Pause', get('contentinfo', 'Playback'));
  await expectNoFrameRequests();
  expect(api.frameStats()).toMatchObject({ requestedWhilePaused: 0 });
  await press('k');
  expect(requestAnimationFrame).toHaveBeenCalled();
});

it('a hidden page stops playback and resumes from the same time', async () => {
  const setVisibility = (state: DocumentVisibilityState): void => {
    vi.spyOn(document, 'visibilityState', 'get').mockReturnValue(state);
    fireEvent(document, new Event('visibilitychange'));
  };
  const { api } = await renderPage({ reducedMotion: false });
  await settled(api.play(1_000));
  setVisibility('hidden');
  const timeUs = api.time();
  await expectNoFrameRequests();
  expect(api.time()).toBe(timeUs);
  setVisibility('visible');
  await runFramesUntil(() => api.time() > timeUs);
  // Catching up on the four hidden seconds would add 4 ms of simulated time.
  expect(api.time() - timeUs).toBeLessThan(500);
});
