/** Checks the fixtures whose failure would let other tests pass for the wrong reason. */
import { findAxeViolations } from './axe.ts';
import { expect, test } from './fixtures.ts';

// One worker runs these in order, so that the page is reused.
test.describe.configure({ mode: 'default' });

test('a reused page keeps nothing from its last test', async ({ pagePool, newPage }) => {
  await pagePool.releaseAll();
  const page = await newPage();
  const readTraces = async () => {
    await page.goto('/glossary.html');
    return page.evaluate(() => ({
      storage: [{ ...localStorage }, { ...sessionStorage }],
      history: history.length,
      hasScript: 'leftover' in window,
      isDark: matchMedia('(prefers-color-scheme: dark)').matches,
      width: innerWidth,
    }));
  };
  const initial = await readTraces();
  await page.evaluate(() => {
    history.pushState(null, '', '#leftover');
    addEventListener('pagehide', () => {
      for (const storage of [localStorage, sessionStorage]) storage.setItem('leftover', '1');
    });
  });
  await page.addInitScript(() => Object.assign(window, { leftover: true }));
  await page.route('**', (route) => route.abort());
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.setViewportSize({ width: 320, height: 568 });
  await pagePool.releaseAll();
  expect(await newPage()).toBe(page);
  expect(await readTraces()).toEqual(initial);
});

test('emulated media survive navigation', async ({ page }) => {
  await page.emulateMedia({ media: 'print', colorScheme: 'dark', reducedMotion: 'reduce' });
  await page.goto('/glossary.html');
  const queries = [
    'print',
    '(prefers-color-scheme: dark)',
    '(prefers-reduced-motion: reduce)',
    '(width: 1536px)',
  ];
  const unmatched = (all: string[]) => all.filter((query) => !matchMedia(query).matches);
  expect(await page.evaluate(unmatched, queries)).toEqual([]);
});

test('errors on a reused page are collected', async ({ page, pageErrors }) => {
  await page.setContent('<script>console.error("logged"); throw new Error("thrown")</script>');
  await expect.poll(() => pageErrors).toEqual(['console error: logged', 'uncaught: thrown']);
  pageErrors.length = 0;
});

test('axe reports violations, including later ones and those in frames', async ({ page }) => {
  await page.setContent('<iframe srcdoc="<button></button>"></iframe>');
  expect(await findAxeViolations(page, ['button-name'])).toHaveLength(1);
  await page.evaluate(() => document.body.append(document.createElement('button')));
  const violations = await findAxeViolations(page, []);
  expect(violations.filter((each) => each.startsWith('button-name'))).toHaveLength(2);
});
