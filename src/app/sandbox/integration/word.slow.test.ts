/** Follows the reader's word from its UPDATE to its read-back, and into a page on disk. */

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { rowChangeOf } from '../../../analysis/requests/row/row-change.ts';
import { valueInReply } from '../../../analysis/requests/row/row-read.ts';
import { valueInRecord } from '../../../analysis/requests/row/row-value.ts';
import { finalFate } from '../../../analysis/requests/write/write-outcome.ts';
import { glossaryTermsUsedIn } from '../../../lessons/glossary/auto-terms.ts';
import { createHomeRun, HOME_START_POSITION } from '../../../scenario/home-run.ts';
import { DEFAULT_LINK, encodeLink } from '../../../scenario/links/link.ts';
import { MANY_ROWS_RUN, MANY_ROWS_START } from '../../../scenario/links/many-rows-run.testkit.ts';
import { endOfInstant, millis, seconds } from '../../../sim/engine/time.ts';
import { cleanWord, quoteWord } from '../../../text/word.ts';
import { createTestApp } from '../../app.testkit.ts';
import { QUORUM_OPTIONS, withQuorum } from '../quorum/quorum-rules.ts';
import { SandboxPresenter } from '../sandbox-presenter.ts';
import {
  checkedPress,
  driveSandbox,
  idleSixCopiesRun,
  reopen,
  type SandboxDriver,
  withoutCrash,
} from '../stepping.testkit.ts';

const NODES = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'];
const RUNS = QUORUM_OPTIONS.map(
  ([label, rule]) => [label, withQuorum(createHomeRun(), rule)] as const,
);

const openHome = (at = HOME_START_POSITION, run = createHomeRun()) =>
  withoutCrash(driveSandbox(run, at));
const selectOf = ({ presenter }: SandboxDriver) => presenter.screen().moment.select;
const valueRead = (screen: SandboxDriver) => valueInReply(selectOf(screen)?.reply ?? null);
const textOf = ({ seen }: SandboxDriver) => `${seen().headline} ${seen().detail}`;
const RECONSTRUCTED = {
  valueRead: 'hello',
  served: { records: expect.toSatisfy((count: number) => count > 0) },
};
const DISCARDED = { discarded: {}, storedValue: { value: 'hello' } };
const labelsOf = ({ seen }: SandboxDriver) => seen().steps?.items.map(({ label }) => label);

async function pressUntil(
  screen: SandboxDriver,
  isDone: () => boolean,
  press = (each: SandboxDriver) => each.press(),
) {
  for (let count = 0; !isDone(); count++) {
    expect(count, textOf(screen)).toBeLessThan(30);
    await press(screen);
  }
}

async function readBack(screen: SandboxDriver, press?: typeof checkedPress): Promise<void> {
  await pressUntil(screen, () => valueRead(screen) !== undefined, press);
  expect(selectOf(screen)?.statement).toMatchObject({
    where: [{ value: rowChangeOf(screen.write())?.key }],
  });
}

const finish = (screen: SandboxDriver, press?: typeof checkedPress) =>
  pressUntil(screen, () => screen.seen().steps?.action === 'resume', press);

describe.each(RUNS)('with a write quorum of %s', (_, run) => {
  it('reconstructs the word for the replica at any start time', async () => {
    for (const timeUs of [0, 10_700, 11_400, 13_600, 19_000, 33_333, 61_000, 150_000]) {
      const screen = openHome(endOfInstant(timeUs), run);
      await screen.press();
      expect(screen.seen()).toMatchObject({
        id: 'step.in-memory',
        claim: { writtenValue: 'hello' },
        steps: { canGoBack: false },
      });
      await readBack(screen);
      expect(screen.seen()).toMatchObject({ id: 'result.kept', claim: RECONSTRUCTED });
    }
  });

  it('reads the word after a crash, and follows it into a page', async () => {
    const screen = openHome(undefined, run);
    await screen.press(5);
    await screen.click('W');
    await readBack(screen);
    expect(screen.seen()).toMatchObject({ id: 'result.survived', claim: RECONSTRUCTED });
    await finish(screen);
    expect(screen.seen().claim).toMatchObject({ storedValue: { value: 'hello' } });
  });
});

it.each([[[]], [['W']]])(
  'introduces at most one term a step, with %j killed at the commit',
  async (ids) => {
    const screen = openHome();
    // The first screen's picture has already named the writer.
    const known = new Set(glossaryTermsUsedIn(`${textOf(screen)} The writer.`));
    await finish(screen, async () => {
      await (ids.length > 0 && screen.seen().steps?.action === 'crash'
        ? screen.click(...ids)
        : screen.press());
      const { size } = known;
      for (const term of glossaryTermsUsedIn(textOf(screen))) known.add(term);
      expect.soft([...known].slice(size + 1), textOf(screen)).toEqual([]);
      expect(textOf(screen)).not.toMatch(/LSN|SCL|VDL|segment/);
    });
  },
);

it.each(['שלום!', '👨‍👩‍👧‍👦🇯🇵', `o'c "x" \\`, '</script>', '漢字 é', 'book', 'BOOK', 'NULL', '42'])(
  'reads back %s, also from a link',
  async (word) => {
    const screen = openHome();
    screen.word.setState(cleanWord(word));
    await readBack(screen);
    expect(valueRead(screen)).toBe(word);
    expect(rowChangeOf(screen.write())?.before).not.toBe(word);
    const { app } = await createTestApp({ hidesTools: true });
    const { player, stepSelection } = screen;
    const ui = { step: stepSelection.getState() };
    app.links.open(
      `${encodeLink({ ...DEFAULT_LINK, run: player.run(), at: player.position(), ui })}&simple=1`,
    );
    expect(new SandboxPresenter(app.playing).screen().caption.headline).toContain(quoteWord(word));
    expect(app.playing.word.getState()).toBe(word);
  },
);

it('keeps the workload from overwriting the word', async () => {
  const screen = openHome(MANY_ROWS_START, MANY_ROWS_RUN);
  await screen.press(5);
  const row = rowChangeOf(screen.write())!;
  const isOverwritten = (act: Parameters<typeof screen.player.fork>[0]): boolean => {
    const fork = screen.player.fork(act);
    while (fork.position.timeUs < seconds(4)) {
      const records = fork
        .step()!
        .notes.flatMap((note) => (note.type === 'mtr-closed' ? note.records : []));
      if (records.some((record) => valueInRecord(record, row))) return true;
    }
    return false;
  };
  expect([null, { op: 'reserve-row', id: 0 } as const].map(isOverwritten)).toEqual([false, true]);
});

it('shows a cache hit, and coalesces in an idle cluster', async () => {
  const screen = withoutCrash(driveSandbox(idleSixCopiesRun({ cachePages: 40 })));
  await screen.press(6);
  expect(screen.seen().id).toBe('read.cached');
  await readBack(screen, checkedPress);
  expect(screen.seen().claim).toEqual({ valueRead: 'hello', writtenValue: 'hello' });
  await finish(screen, checkedPress);
  expect(screen.seen().claim).toMatchObject(DISCARDED);
});

it('says that a replica lags, and offers to read again', async () => {
  const screen = openHome();
  await screen.press(2);
  await screen.presenter.controls.act({ op: 'partition', from: ['W'], to: ['R1'], on: true });
  await readBack(screen);
  expect(screen.seen()).toMatchObject({
    id: 'result.lagging',
    claim: { valueRead: 'book', replica: 'R1' },
    steps: { label: 'Read it again' },
  });
});

it('reads the old word if the write or its commit was lost', async () => {
  const early = openHome();
  await early.press();
  await early.click('W');
  await readBack(early);
  expect(early.seen()).toMatchObject({ id: 'result.write-lost', claim: { valueRead: 'book' } });
  expect(labelsOf(early)?.slice(-4)).toEqual(['Request', 'Up to date', 'Page returned', 'Result']);

  const unsafe = openHome(undefined, RUNS[1]![1]);
  await unsafe.press();
  await unsafe.click('A1', 'B1', 'C1');
  await unsafe.press(4);
  await unsafe.click(...NODES, 'W');
  await readBack(unsafe);
  expect(unsafe.seen()).toMatchObject({ id: 'result.commit-lost', claim: { valueRead: 'book' } });
});

it('keeps the record for a node that is down, until it has restarted', async () => {
  const screen = openHome(MANY_ROWS_START, MANY_ROWS_RUN);
  await screen.click('C1');
  await readBack(screen);
  await checkedPress(screen);
  expect(screen.seen()).toMatchObject({
    id: 'coalescing.keeps-record',
    claim: { storedValue: { value: 'hello' }, missingOn: ['C1'] },
  });
  expect(screen.seen().steps?.label).toBe('Restart C1');
  await finish(screen);
  expect(screen.seen().claim).toMatchObject(DISCARDED);
});

it('offers the restart at once if no other write would make a node coalesce the page', async () => {
  const screen = openHome();
  await screen.click('C1');
  await readBack(screen);
  await checkedPress(screen);
  expect(screen.seen()).toMatchObject({ id: 'coalescing.held', claim: { missingOn: ['C1'] } });
  expect(screen.seen().steps?.label).toBe('Restart C1');
  await finish(screen);
  expect(screen.seen().claim).toMatchObject(DISCARDED);
});

it('does not say that a failed node needs a record that it has', async () => {
  const screen = openHome(MANY_ROWS_START, MANY_ROWS_RUN);
  await screen.press(7);
  await screen.click('B2');
  await readBack(screen);
  await screen.click('W');
  await screen.press();
  expect(screen.seen()).toMatchObject({
    id: 'coalescing.keeps-record',
    claim: { unreachable: ['B2'], missingOn: [] },
  });
});

it('leads onward after a crash, and does not offer to undo it during the next write', async () => {
  const screen = openHome();
  await screen.press(5);
  await screen.click('W');
  await pressUntil(screen, () => screen.seen().id === 'failover.reopened');
  const { links, model } = screen.presenter.screen();
  expect(links).toEqual([]);
  expect([model.services, model.count]).toEqual([[], null]);
  await finish(screen);
  expect(screen.presenter.screen().links).toEqual(['read again', 'questions']);
  screen.stepper.stop();
  await screen.press(5);
  expect(screen.presenter.screen().links).toEqual([]);
});

it('counts toward the write quorum while recovery waits for it', async () => {
  const screen = openHome();
  await screen.press(5);
  await screen.click('A1', 'A2', 'B1', 'W');
  await pressUntil(screen, () => screen.outcome() === 'stuck');
  expect(screen.presenter.screen().model.count?.sets).toMatchObject([
    { value: 3, needed: 4, isMet: false },
  ]);
});

it('agrees with the waiting client when its replica fails', async () => {
  const screen = openHome();
  await screen.press(6);
  await screen.click('R1');
  expect(screen.presenter.screen().model.client?.state).toBe('waiting');
  expect(screen.seen().claim).toEqual({ down: ['R1'] });
  expect(labelsOf(screen)).toContain('Read failed');
});

it('names no time while it searches for an event', () => {
  const { player, frames } = openHome();
  frames.costMs = 1;
  player.seekUntil(seconds(12), () => false);
  expect(player.seekProgress()).toEqual({ toUs: null, fraction: 0 });
});

it('treats a word that finds no writer as the reader’s', async () => {
  const screen = openHome();
  await screen.click('W');
  await pressUntil(
    screen,
    () => screen.seen().steps?.action === 'crash',
    async () => {
      await screen.press();
      expect(textOf(screen)).not.toContain('A client');
      expect(labelsOf(screen)).toContain('Result');
    },
  );
});

it('reads back the workload’s own row after a dropped message', async () => {
  for (let timeUs = 10_700; timeUs < 50_000; timeUs += 4_000) {
    const screen = openHome(endOfInstant(timeUs));
    screen.player.stepTo(({ notes }) => notes.some(({ type }) => type === 'commit-queued'));
    screen.player.stepTo(({ notes }) => notes.some(({ type }) => type === 'batch-sent'));
    await screen.drop('C2');
    expect(screen.write().session).toBe(1);
    await readBack(screen);
    const isSame = valueRead(screen) === rowChangeOf(screen.write())?.after;
    expect(screen.seen().id).toBe(isSame ? 'result.kept' : 'result.overwritten');
  }
});

it('continues a link of release 1.0 to the result, and steps back into its write', async () => {
  const { app } = await createTestApp({ hidesTools: true });
  app.links.open(
    '#v1.d.g6opzqzQTc4vyAS2OOBKDIGNMogjTIwsDEAOgWRAA1imJKq4xF0BkV0MWgJbtYRKQpCteliKQ6BeeCACW5mQkAOGFzCylMrNjIsMDcyAIQcA&t=4.944ms.1&simple=1',
  );
  expect([app.playing.stepSelection.getState(), app.player.hash()]).toEqual([
    'w63r106',
    'c87c08e2ebfb5abf',
  ]);
  const screen = withoutCrash(reopen(app.playing));
  expect(screen.seen().id).toBe('read.returned');
  await checkedPress(screen);
  const word = valueRead(screen);
  expect(screen.seen()).toMatchObject({ id: 'result.plain', claim: { valueRead: word } });
  for (let step = 0; step < 5; step++) await screen.director.move(-1);
  expect(screen.seen().id).toBe('step.committed');
  await readBack(screen);
  expect(screen.seen()).toMatchObject({ id: 'result.kept', claim: { valueRead: word } });
});

it('undoes the crash, and not the read-back, after stepping has ended', async () => {
  const screen = openHome();
  await screen.press(5);
  await screen.click('W');
  await readBack(screen);
  screen.stepper.stop();
  await screen.presenter.controls.undo();
  expect(screen.player.run().interventions.map(({ act }) => act.op)).toEqual([
    'reserve-row',
    'sql',
  ]);
});

it('follows the same UPDATE under another quorum', async () => {
  const screen = openHome();
  await readBack(screen);
  await screen.presenter.controls.replaceRun(
    withQuorum(screen.player.run(), QUORUM_OPTIONS[1]![1]),
  );
  expect(screen.seen()).toMatchObject({ id: 'step.in-memory', claim: { writtenValue: 'hello' } });
  await readBack(screen);
  expect(screen.player.run().interventions).toHaveLength(3);
});

it('keeps the later faults of a scripted run', async () => {
  const fault = { at: endOfInstant(millis(500)), act: { op: 'crash', target: 'C1' } } as const;
  const screen = openHome(undefined, { ...createHomeRun(), interventions: [fault] });
  await screen.press();
  expect(screen.player.run().interventions.at(-1)).toEqual(fault);
});

it('undoes a kill at every step', async () => {
  const screen = openHome();
  await finish(screen, async () => {
    await screen.press();
    const before = screen.seen();
    for (const id of ['W', 'R1', 'B1']) {
      await screen.click(id);
      expect([screen.seen().claim.down, screen.seen().claim.unreachable].flat()).toContain(id);
      await screen.presenter.controls.undo();
      expect(screen.seen()).toEqual(before);
    }
  });
});

const move = fc.oneof(
  fc.constant('next'),
  fc.constantFrom(...NODES, 'W', 'R1', 'B', 'C', 'back', 'undo', 'drop'),
);
const SEQUENCES = await fc.sample(
  fc.tuple(fc.nat(3), fc.nat(40_000), fc.nat(10), fc.array(move, { minLength: 2, maxLength: 7 })),
  {
    seed: 1,
    numRuns: Number(process.env['SEEDS'] ?? 8),
  },
);

async function makeMove(screen: SandboxDriver, name: string): Promise<void> {
  if (name === 'back') await screen.director.move(-1);
  else if (name === 'drop') await screen.drop('B1', 'C2');
  else if (name === 'undo')
    await (screen.presenter.screen().links.includes('undo') && screen.presenter.controls.undo());
  else if (name !== 'next') await screen.click(name);
  else if (screen.seen().steps?.action !== 'resume') await checkedPress(screen);
}

it.each(SEQUENCES)(
  'gives a true verdict with quorum %i from %i µs, after %i steps and %j',
  async (rule, timeUs, steps, moves) => {
    const screen = driveSandbox(RUNS[rule]![1], endOfInstant(timeUs));
    await (steps % 2 ? screen : withoutCrash(screen)).press(1 + steps);
    for (const name of moves) await makeMove(screen, name);
    expect(reopen(screen).seen()).toEqual(screen.seen());
    await readBack(screen, checkedPress);
    expect(valueRead(screen) === 'hello').toBe(finalFate(screen.write())?.storage !== 'discarded');
    await finish(screen);
    expect(screen.stepper.moment()?.isStuck, textOf(screen)).toBe(false);
  },
);
