/** Operates the SQL console in a component test. */
import { expect } from 'vitest';
import { advanceMs, fill, get, openPanel, press } from './workbench.testkit.ts';

const PENDING = /Waiting/;

export const sqlInput = () => get('textbox', 'SQL') as HTMLTextAreaElement;

export const lastResult = (): HTMLElement =>
  [...get('log', 'Results').querySelectorAll('article')].at(-1)!;

/** Enters a statement, and returns its entry in the results without waiting for the reply. */
export async function submitSql(statement: string, key = 'Enter'): Promise<HTMLElement> {
  await openPanel('SQL');
  await fill(sqlInput(), statement);
  await press(key);
  return lastResult();
}

/** Enters a statement, and advances simulated time until its result arrives. */
export async function runSql(statement: string): Promise<HTMLElement> {
  const result = await submitSql(statement);
  for (let step = 0; step < 100 && PENDING.test(result.textContent); step++) await advanceMs(5);
  expect(result).not.toHaveTextContent(PENDING);
  return result;
}
