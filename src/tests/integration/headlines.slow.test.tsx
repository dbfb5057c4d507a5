import { expect, it, onTestFinished } from 'vitest';
import { follow, headline } from '../kit/lessons.testkit.ts';
import { passTime, renderPage } from '../kit/render.testkit.tsx';
import { click, get, press } from '../kit/workbench.testkit.ts';

/** Collects what a screen reader says: new text in a live region that was already exposed. */
function listen(): string[] {
  const spoken: string[] = [];
  const read = () => {
    const regions = document.querySelectorAll('[aria-live=polite]:not([data-course] #stage *)');
    return new Map(Array.from(regions, (region) => [region, region.textContent]));
  };
  let before = read();
  const observer = new MutationObserver(() => {
    const now = read();
    for (const [region, text] of now)
      if (before.has(region) && before.get(region) !== text) spoken.push(text);
    before = now;
  });
  observer.observe(document.body, { subtree: true, childList: true, characterData: true });
  onTestFinished(() => observer.disconnect());
  return spoken;
}

it('announces a new part’s headline once, however the reader gets there', async () => {
  const spoken = listen();
  const expectAnnounced = async (route: string): Promise<void> => {
    await passTime(500);
    expect
      .soft(
        spoken.splice(0).filter((text) => text === headline().textContent),
        route,
      )
      .toHaveLength(1);
  };
  const { app, tab } = await renderPage({ hash: '#q=only-log' });
  await expectAnnounced('a link');
  await press('PageUp');
  await expectAnnounced('back to the first part');
  const lesson = () => app.store.getState().lesson;
  for (let k = 0; k < 20 && lesson() !== 'only-log'; k++) await press('PageDown');
  expect(lesson()).toBe('only-log');
  await expectAnnounced('on from the first part');
  await follow(tab, '#q=failures');
  await expectAnnounced('from another part');
  await click('button', 'Contents', get('banner'));
  await click('link', /^Where is my row/);
  await expectAnnounced('the contents');
});
