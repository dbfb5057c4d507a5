import { screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { RUN_BEYOND_LIMIT as run } from '../../scenario/files/run-limits.testkit.ts';
import { decodeLink, encodeLink } from '../../scenario/links/link.ts';
import { endOfInstant, seconds } from '../../sim/engine/time.ts';
import { renderPage } from '../../tests/kit/render.testkit.tsx';

it('opens a link paused at its limit, says so, and keeps every act', async () => {
  const at = endOfInstant(seconds(1));
  const hash = encodeLink({ run, at, play: true, title: '', ui: {} });
  const { api } = await renderPage({ hash });
  const save = await screen.findByRole('button', { name: 'Save the run…' });
  expect(save.closest('[role=alert]')).toHaveTextContent('the limit of 100,000 writes in bursts');
  expect(document.body).not.toHaveTextContent('a bug in Redoscope');
  expect(api.state()).toMatchObject({ state: 'paused' });
  expect(decodeLink(api.url())).toMatchObject({
    value: { link: { run: { interventions: run.interventions } } },
  });
  await expect(api.seek(at)).rejects.toThrow('reaches the limit');
});
