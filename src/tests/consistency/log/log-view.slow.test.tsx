import { expect, it } from 'vitest';
import { sceneTexts } from '../../../graphics/scene/texts.testkit.ts';
import { writeWordAct } from '../../../lessons/captions/stepper/word-acts.ts';
import { currentPage, renderPage } from '../../kit/render.testkit.tsx';
import {
  advanceMs,
  captionRegion,
  click,
  get,
  intervene,
  press,
} from '../../kit/workbench.testkit.ts';

const pictureText = (): string =>
  sceneTexts(currentPage().viewExports.snapshot('light')!).join('|');

async function writeWord(): Promise<void> {
  await intervene(writeWordAct(2000, 'mango'));
  await advanceMs(300);
}

it('follows a word through an outage, a catch-up and the loss of every disk', async () => {
  await renderPage({ run: 'one-row' });
  await advanceMs(300);
  await click('tab', 'Log');
  for (const target of ['A1', 'B2', 'C1']) await intervene({ op: 'crash', target });
  await writeWord();
  expect(pictureText()).toContain('your “mango”: not durable, on 3 of 6 copies');
  expect(pictureText()).toContain('1–4');
  await intervene({ op: 'restore', target: 'A1' });
  await advanceMs(500);
  expect(pictureText()).toMatch(/your “mango”: committed after \d+.ms.*writes stopped \d+.ms/);
  expect(captionRegion()).toHaveTextContent(/B2 and C1 lack \d+ records\. A1 fetched \d+ records/);
  for (const target of ['A1', 'A2', 'B1', 'C2']) await intervene({ op: 'lose', target });
  await advanceMs(1);
  expect(pictureText()).toContain('your “mango” committed, but was lost with its disks');
});

it('shows a group of the dead node at 1 TB, until the reader writes a word', async () => {
  await renderPage({ run: 'terabyte' });
  await intervene({ op: 'crash', target: 'B6' });
  await advanceMs(300);
  await click('tab', 'Log');
  expect(pictureText()).toContain('|B6|');
  await writeWord();
  expect(pictureText()).toContain('your “mango”: committed');
});

it('closes the readout of a record that does not exist yet', async () => {
  await renderPage({ run: 'one-row' });
  await advanceMs(600);
  await click('tab', 'Log');
  get('group', /^Log/).focus();
  for (const key of ['Enter', 'End', 'End']) await press(key);
  expect(get('group', /^Log/)).toHaveAccessibleDescription(/^LSN \d+ on A1/);
  await advanceMs(-500);
  expect(get('group', /^Log/)).toHaveAccessibleDescription(/^Arrow keys/);
});

it('stops saying “no writer” once only the clients have yet to reconnect', async () => {
  await renderPage({ run: 'one-row' });
  await advanceMs(500);
  await intervene({ op: 'isolate', target: 'W', on: true });
  await advanceMs(5_000);
  await click('tab', 'Log');
  expect(pictureText()).toContain('so far: no writer');
  await advanceMs(13_500);
  expect(pictureText()).toContain('so far: clients reconnecting');
});

it('says that a word waits while no writer can log it', async () => {
  await renderPage({ run: 'one-row' });
  await intervene({ op: 'crash', target: 'W' });
  await intervene({ op: 'reserve-row', id: 2000 });
  await writeWord();
  await click('tab', 'Log');
  expect(pictureText()).toContain('your “mango” is still waiting');
});
