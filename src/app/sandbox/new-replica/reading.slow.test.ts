import { expect, it } from 'vitest';
import { addInstanceAct } from '../../../scenario/acts/click-action.ts';
import { createHomeRun, HOME_START_POSITION } from '../../../scenario/home-run.ts';
import { withEngine } from '../../../scenario/run.ts';
import { createTerabyteRun, TERABYTE_START_POSITION } from '../../../scenario/terabyte-run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { partitionAct } from '../../../sim/aurora/script-builders.ts';
import { millis, seconds } from '../../../sim/engine/time.ts';
import { DEFAULT_WORD } from '../../../text/word.ts';
import { openSandbox } from '../answers/sandbox.testkit.ts';
import { reopen, withoutCrash } from '../stepping.testkit.ts';

const [ADD_R2, ADD_R3] = [addInstanceAct('C'), addInstanceAct('A')];
const OPENED_US = millis(3_005);
const NODES = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'];

const kill = (target: string): Act => ({ op: 'crash', target });
const restart = (target: string): Act => ({ op: 'restore', target });
const cut = (target: string, on = true): Act => ({ op: 'isolate', target, on });

type Sandbox = ReturnType<typeof openSandbox>;
/** Acts, and microseconds to wait. */
type Script = readonly (Act | number)[];

const OPEN = {
  '10 GB': () => openSandbox(createHomeRun(), HOME_START_POSITION),
  '1 TB': () => openSandbox(createTerabyteRun(), TERABYTE_START_POSITION),
};
const TWO_MORE: Script = [ADD_R2, ADD_R3, seconds(4)];

async function run(screen: Sandbox, script: Script): Promise<Sandbox> {
  for (const step of script)
    await (typeof step === 'number' ? screen.wait(step) : screen.act(step));
  return screen;
}

async function writePear(screen: Sandbox): Promise<void> {
  screen.word.setState('pear');
  await screen.press();
  screen.stepper.leave(false);
  await screen.wait(millis(20));
}

/** Steps through the offered read, and returns its captions and the instance that got it. */
async function stepThroughRead(screen: Sandbox) {
  await screen.presenter.controls.showRead(null);
  const captions = [screen.seen()];
  while (captions.length < 10 && captions.at(-1)?.steps?.action === 'step') {
    await screen.press();
    captions.push(screen.seen());
  }
  const { act } = screen.player.run().interventions.at(-1)!;
  return { captions, endpoint: act.op === 'sql' ? act.endpoint : null };
}

it.each([
  ['10 GB', OPENED_US],
  ['10 GB', seconds(5)],
  ['1 TB', OPENED_US],
] as const)('offers to read the word from the new replica at %s, after %i µs', async (size, us) => {
  const screen = OPEN[size]();
  await writePear(screen);
  await run(screen, [ADD_R2, seconds(1)]);
  expect(screen.presenter.screen().readsFrom).toBeUndefined();
  await screen.wait(us - seconds(1));
  expect(screen.presenter.screen()).toMatchObject({
    readsFrom: 'R2',
    word: 'pear',
    offersReadBack: true,
  });
  const { captions, endpoint } = await stepThroughRead(screen);
  expect(endpoint).toBe('R2');
  expect(captions.at(-1)?.headline).toContain('“pear”');
  // The steps follow the row's page, and not those that lead to it.
  const page = captions.find(({ claim }) => claim.requestedPage)?.claim.requestedPage;
  const { cache } = screen.player.view().instances.find(({ id }) => id === 'R2')!;
  expect(cache.find((each) => each.page === page)?.kind).toBe('leaf');
  screen.stepper.leave(false);
  expect(screen.presenter.screen().readsFrom).toBeUndefined();
});

it.each(['10 GB', '1 TB'] as const)('reads any row from it without a word, at %s', async (size) => {
  const screen = await run(OPEN[size](), [ADD_R2, OPENED_US]);
  const { captions } = await stepThroughRead(screen);
  expect(captions[0]?.headline).toMatch(/^Read replica R2 needs page [1-9]/);
  expect(captions.at(-1)?.id).toBe('result.plain');
});

it.each<[string, Script, string]>([
  ['no replica was added', [], 'R1'],
  ['all replicas are up', TWO_MORE, 'R3'],
  ['R3 is dead', [...TWO_MORE, kill('R3')], 'R2'],
  ['R3 is dead, and R2 is cut off', [...TWO_MORE, kill('R3'), cut('R2'), seconds(1)], 'R1'],
  ['R3 is restarting', [...TWO_MORE, kill('R3'), restart('R3')], 'R2'],
  ['R1 has restarted', [kill('R1'), restart('R1'), millis(110)], 'R1'],
  ['R3 reaches no node', [...TWO_MORE, partitionAct(['R3'], NODES)], 'R2'],
  ['R3 gets no redo', [...TWO_MORE, partitionAct(['W'], ['R3'])], 'R2'],
  ['the only replica reaches no node', [partitionAct(['R1'], NODES)], 'W'],
  ['R1 is dead, and R2 is starting', [kill('R1'), ADD_R2, seconds(1)], 'W'],
  ['R1 has become the writer', [...TWO_MORE, kill('W'), seconds(19)], 'R3'],
])('reads the word back when %s', async (_, script, reader) => {
  const screen = OPEN['10 GB']();
  await writePear(screen);
  // Any later action ends the offer of the new replica.
  await run(screen, [...script, { op: 'duplicate', ppm: 0 }, 1]);
  const { captions, endpoint } = await stepThroughRead(screen);
  expect(endpoint).toBe(reader);
  expect(captions.at(-1)?.headline).toContain('“pear”');
});

it.each([
  ['10 GB', OPENED_US],
  ['10 GB', seconds(5)],
  ['1 TB', OPENED_US],
] as const)('reads a later word from the new replica at %s, after %i µs', async (size, us) => {
  const screen = await run(OPEN[size](), [ADD_R2, us]);
  screen.word.setState('zebra');
  const captions = [];
  do {
    await withoutCrash(screen).press();
    captions.push(screen.seen());
  } while (captions.length < 15 && !captions.at(-1)?.id.startsWith('result.'));
  expect(screen.player.run().interventions.at(-1)?.act).toMatchObject({ endpoint: 'R2' });
  expect(captions.at(-1)?.headline).toContain('“zebra”');
  expect(reopen(screen).seen().headline).toBe(captions.at(-1)?.headline);
  const page = captions.find(({ claim }) => claim.requestedPage)?.claim.requestedPage;
  const { cache } = screen.player.view().instances.find(({ id }) => id === 'R2')!;
  expect(cache.find((each) => each.page === page)?.kind).toBe('leaf');

  // The replica now has the page in memory.
  screen.stepper.leave(false);
  await screen.wait(millis(1));
  expect(screen.seen().headline).toBe('R2 now answers a share of the reads.');
  const again = await stepThroughRead(screen);
  expect(again.endpoint).toBe('R2');
  expect(again.captions.some(({ claim }) => claim.requestedPage)).toBe(false);
  expect(again.captions.at(-1)?.headline).toContain('“zebra”');
});

it('keeps reading the word from R1 in an older run', async () => {
  const screen = await run(openSandbox(withEngine(createHomeRun(), 11)), [ADD_R2, seconds(4)]);
  await writePear(screen);
  expect((await stepThroughRead(screen)).endpoint).toBe('R1');
});

it('leaves the main button to the write while the typed word is not written', async () => {
  const screen = OPEN['10 GB']();
  await writePear(screen);
  await run(screen, [ADD_R2, seconds(4)]);
  const offers = ['zebra', 'pear', DEFAULT_WORD].map((word) => {
    screen.word.setState(word);
    return screen.presenter.screen().offersReadBack;
  });
  expect(offers).toEqual([false, true, true]);
});

it.each<[Script, string]>([
  [[kill('R1')], 'R1 is down. The writer answers its reads.'],
  [[...TWO_MORE, kill('R1')], 'R1 is down. R2 and R3 answer its reads. They copied no data'],
  [[...TWO_MORE, kill('C1'), kill('R1'), seconds(2)], 'R1 is down. R2 and R3 answer its reads.'],
  [
    [...TWO_MORE, kill('R1'), kill('R2'), kill('R3')],
    'R1, R2, and R3 are down. The writer answers the reads.',
  ],
  [[...TWO_MORE, cut('R1'), cut('R2'), kill('R3')], 'R3 is down. The writer answers its reads.'],
  [[...TWO_MORE, cut('R2')], 'R2 is partitioned. R1 and R3 answer its reads.'],
  [[...TWO_MORE, kill('R1'), restart('R1')], 'R2 and R3 answer the reads.'],
  [[...TWO_MORE, kill('R1'), restart('R1'), seconds(1)], 'R1, R2, and R3 answer the reads.'],
  [[cut('R1'), seconds(1), cut('R1', false), seconds(2)], 'R1 answers the reads.'],
  [[{ op: 'crash-zone', az: 'B' }], 'The writer answers the reads.'],
  [[kill('W'), seconds(19)], 'The writer answers the reads.'],
  [[...TWO_MORE, kill('W'), seconds(19)], 'R2 and R3 answer the reads.'],
  [[...TWO_MORE, kill('W'), seconds(19), kill('R2')], 'R2 is down. R3 answers its reads.'],
  [[{ op: 'slow', target: 'R1', on: true }], 'commits do not wait for it. Its lag rises'],
])('says who answers the reads after %j', async (script, text) => {
  const screen = await run(OPEN['10 GB'](), [...script, 10]);
  const { headline, detail } = screen.caption();
  expect(`${headline} ${detail}`).toContain(text);
  expect(screen.problems()).toEqual([]);
});

it.each<[string, () => Sandbox, Script]>([
  [
    'an older engine keeps sending them to R1',
    () => openSandbox(withEngine(createHomeRun(), 11)),
    [],
  ],
  [
    'no other replica reaches a node',
    OPEN['10 GB'],
    [ADD_R2, seconds(4), partitionAct(['R2'], NODES)],
  ],
])('names no instance for the reads of a dead replica if %s', async (_, open, script) => {
  const { caption } = await run(open(), [...script, kill('R1'), 10]);
  expect(caption().headline).toBe('Read replica R1 is down: writes continue.');
  expect(caption().detail).not.toContain('reads');
});

it('is right that a slow replica’s lag rises, and that commits do not wait', async () => {
  const measure = async (script: Script) => {
    const { player } = await run(OPEN['10 GB'](), [...script, seconds(1)]);
    const waits = player
      .events()
      .flatMap(({ notes }) =>
        notes.flatMap((note) => (note.type === 'commit-returned' ? note.waitedUs : [])),
      );
    return { lagUs: player.view().instances[1]!.lagUs, waitedUs: Math.max(...waits) };
  };
  const [usual, slow] = [
    await measure([]),
    await measure([{ op: 'slow', target: 'R1', on: true }]),
  ];
  expect(slow.lagUs).toBeGreaterThan(3 * usual.lagUs);
  expect(slow.waitedUs).toBeLessThan(1.2 * usual.waitedUs);
});
