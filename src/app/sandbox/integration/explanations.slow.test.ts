import { expect, it } from 'vitest';
import { endOfInstant, millis } from '../../../sim/engine/time.ts';
import { driveSandbox, reopen, type SandboxDriver } from '../stepping.testkit.ts';

const NODES = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'];
const SURVIVORS = NODES.flatMap((a, i) => NODES.slice(i + 1).map((b) => [a, b]));

function wait({ player, stepper }: SandboxDriver): void {
  stepper.stop();
  player.seek(endOfInstant(player.position().timeUs + millis(4)));
}

async function expectReadToSucceed(screen: SandboxDriver): Promise<void> {
  expect(screen.seen()).toMatchObject({
    id: 'cluster.below-read-quorum',
    claim: { liveSegments: 2 },
  });
  await screen.presenter.controls.showRead();
  expect(screen.seen().id).toBe('read.request');
  for (let left = 12; left > 0 && screen.seen().steps?.action === 'step'; left--)
    await screen.press();
  expect(screen.seen().id).toBe('result.plain');
  await screen.director.move(-1);
  expect(screen.seen().id).toBe('read.returned');
  expect(reopen(screen).seen()).toEqual(screen.seen());
}

it.each(SURVIVORS)('shows a read when only %s and %s are left', async (...survivors) => {
  const screen = driveSandbox();
  await screen.click(...NODES.filter((id) => !survivors.includes(id)));
  await expectReadToSucceed(screen);
  // The replica has now cached the changed row, so a second read needs another page.
  wait(screen);
  await expectReadToSucceed(screen);
});

it('says that a read needs a replica', async () => {
  const screen = driveSandbox();
  await screen.click('R1', ...NODES.slice(2));
  await screen.presenter.controls.showRead();
  expect(screen.seen()).toMatchObject({
    id: 'notice.no-replica',
    steps: null,
  });
});

it('explains the writer, a page and an ack where it first names them', async () => {
  const screen = driveSandbox();
  const sentences: string[] = [];
  for (let step = 0; step < 6; step++) {
    const { headline, detail } = screen.seen();
    sentences.push(headline, ...detail.split('. '));
    await screen.press();
  }
  const firstWith = (term: string) => sentences.find((sentence) => sentence.includes(term));
  expect(firstWith('ack')).toMatch(/on disk, then acknowledges/);
  expect(firstWith('The writer')).toContain('a database server');
  expect(firstWith('page')).toContain('a 16 KB block of rows');
});
