/**
 * Runs before each file of component tests. The files of a worker share their modules and their
 * document, so every test must leave the page as it found it.
 */
import '@testing-library/jest-dom/vitest';
import './browser-apis.testkit.ts';
import { format } from 'node:util';
import { afterEach, beforeEach, expect, vi } from 'vitest';
import { closePage, pageErrors } from './render.testkit.tsx';

beforeEach(() => {
  // React's scheduler and Vitest's module loader need the real task queue.
  vi.useFakeTimers({
    toFake: [
      'setTimeout',
      'clearTimeout',
      'setInterval',
      'clearInterval',
      'requestAnimationFrame',
      'cancelAnimationFrame',
      'performance',
      'Date',
    ],
  });
  const logError = (...parts: unknown[]) => pageErrors.push(format(...parts));
  vi.spyOn(console, 'error').mockImplementation(logError);
  vi.stubGlobal('reportError', logError);
});

afterEach(async () => {
  await closePage();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  vi.useRealTimers();
  expect(pageErrors.splice(0)).toEqual([]);
});
