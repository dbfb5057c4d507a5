import { expect, it, onTestFinished, vi } from 'vitest';
import { momentLink } from '../../app/tours/tour.testkit.ts';
import { ACCOUNT_PARTS } from '../../web/sandbox/account/account-parts.ts';
import { renderPage } from '../kit/render.testkit.tsx';
import { getAll } from '../kit/workbench.testkit.ts';

it('shows the live caption if the account cannot be loaded', async () => {
  const error = new Error('The account could not be mounted.');
  const report = vi.fn();
  vi.stubGlobal('reportError', report);
  const mount = vi.spyOn(ACCOUNT_PARTS, 'connect').mockImplementationOnce(() => {
    throw error;
  });
  onTestFinished(() => mount.mockRestore());
  await renderPage({ hash: momentLink(90_000, ['C1']) });
  expect(report).toHaveBeenCalledExactlyOnceWith(error);
  expect(document.getElementById('headline')).toHaveAttribute('data-caption', 'cluster.nodes-down');
  expect(getAll('button', 'Watch it happen')).toEqual([]);
});
