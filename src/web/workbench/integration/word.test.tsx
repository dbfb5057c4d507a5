import { expect, it } from 'vitest';
import { writeWordAct } from '../../../lessons/captions/stepper/word-acts.ts';
import { createHomeRun } from '../../../scenario/home-run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { endOfInstant } from '../../../sim/engine/time.ts';
import {
  currentPage,
  renderPage,
  runFramesUntil,
  user,
} from '../../../tests/kit/render.testkit.tsx';
import {
  expectEventsListed,
  fill,
  get,
  intervene,
  openPanel,
  press,
  seek,
  textsOf,
} from '../../../tests/kit/workbench.testkit.ts';
import { LinkContents } from '../../share/link-contents.tsx';
import { SidePanels } from '../layout/panels.tsx';

const acts: Act[] = [{ op: 'reserve-row', id: 2_000 }, writeWordAct(2_000, 'Mango')];
const run = {
  ...createHomeRun(),
  interventions: acts.map((act) => ({ at: endOfInstant(5_000), act })),
};

const listed = (pattern: RegExp): string[] =>
  textsOf([...document.querySelectorAll('li')]).filter((text) => pattern.test(text));

it('finds a word’s own acks and commit long after the write, and keeps them after a seek', async () => {
  await renderPage({ ui: <SidePanels />, run });
  await seek(20_000);
  await intervene({ op: 'crash', target: 'W' });
  await seek(10_000_000);
  await openPanel('Events');
  await fill(get('searchbox'), 'mango');
  await runFramesUntil(() => listed(/acknowledges the commit/).length > 0);
  const counts = () =>
    [/UPDATE/, / acks LSN/, /the commit/, /crashed/].map((each) => listed(each).length);
  expect(counts()).toEqual([1, 6, 1, 0]);
  expect(listed(/ acks LSN.*\(your “Mango”\)/)).toHaveLength(6);
  await user.click(get('button', /^\d.*UPDATE/));
  expect(currentPage().player.position().timeUs).toBeLessThan(6_000);
  expect(counts()).toEqual([1, 6, 1, 0]);
  await expectEventsListed('segments of PG 0', [/to the copies of group 0/]);
});

it('counts, names and undoes a word as one action', async () => {
  await renderPage({ run });
  const { player } = currentPage();
  await seek(10_000);
  await seek(1_000);
  await intervene({ op: 'crash', target: 'A1' });
  expect(player.branches()[0]?.title).toMatch(/^SQL sent/);
  await press('Control+z', 'Control+z');
  expect(player.run().interventions).toEqual([]);
  await renderPage({ ui: <LinkContents link="" run={run} title="" at={null} extras={[]} />, run });
  expect(document.body).toHaveTextContent(/ 1 action\./);
  expect(listed(/ at /)).toEqual([expect.stringMatching(/^SQL sent/)]);
});
