/**
 * The talk's script. It finds each moment in the current engine's runs, and takes the names and the
 * figures in its captions from there.
 */
import { expect } from 'vitest';
import { HOME_FRAGMENT } from '../../../app/url/fragment.ts';
import { TERABYTE_FRAGMENT } from '../../../lessons/names.ts';
import { HOME_START_POSITION } from '../../../scenario/home-run.ts';
import type { Tour } from '../../../scenario/tours/tour.ts';
import { type Micros, START_POSITION } from '../../../sim/engine/time.ts';
import { DEFAULT_WORD, quoteWord } from '../../../text/word.ts';
import { type Author, openAuthor } from './author.testkit.ts';

const WORD = quoteWord(DEFAULT_WORD);
const GROUP_GB = 10;

async function write({ stepTo, add, seek }: Author): Promise<void> {
  // Before the first write, nothing draws the eye from the machines.
  await seek(START_POSITION);
  add('A writer and a replica share their storage. It keeps six copies, two in each zone.', {
    writer: 'W',
    replica: 'R1',
    liveSegments: 6,
  });
  await seek(HOME_START_POSITION);
  await stepTo('step.sent');
  add(`Write: ${WORD} goes to all six, as small redo records. The page is never sent.`, {
    writtenValue: DEFAULT_WORD,
    batchesSent: { min: 1 },
    copies: 6,
  });
  await stepTo('step.quorum');
  add('Four acks make it durable. The commit does not wait for the other two.', {
    acks: 4,
    isDurable: true,
    showsCount: 4,
  });
}

async function read({ stepTo, add, press, controls, shownCaption }: Author): Promise<void> {
  await stepTo('step.committed');
  await press(() => controls.readBack());
  await stepTo('read.reconstructed');
  add('Read: the replica asks one node, which builds the page from an old one and the redo.', {
    ...shownCaption().claim,
    showsBuiltValue: DEFAULT_WORD,
  });
  await stepTo('result.kept');
  add(`The client reads ${WORD}. One reply was enough: a read needs no quorum.`, {
    ...shownCaption().claim,
    valueRead: DEFAULT_WORD,
  });
}

async function failOver(author: Author): Promise<void> {
  const { add, act, press, controls, seekToNote, seekHalfwayTo, stepTo } = author;
  await act({ op: 'crash', target: 'W' });
  await seekHalfwayTo('failover');
  add(`Fail over: the writer crashes, and writes stop. Storage still has ${WORD}.`, {
    down: ['W'],
    hasWriter: false,
    keepsCommits: true,
    segmentsWithWrite: 6,
  });
  await seekToNote('recovery-points');
  add('The replica restarts as the writer. It asks where the log ends, and replays nothing.', {
    recovering: 'R1',
    recoveryKeepsWrite: true,
  });
  await seekToNote('volume-opened');
  await press(() => controls.showRead());
  await stepTo('result.word');
  add(`The new writer is open, on the same storage. ${WORD} has survived.`, {
    writer: 'R1',
    valueRead: DEFAULT_WORD,
    keepsCommits: true,
  });
}

/** Destroys a node's disk as a write starts, and stops when that write has committed. */
async function destroyDisk({ act, seekToNote }: Author, target: string): Promise<void> {
  await seekToNote('mtr-closed');
  await act({ op: 'lose', target });
  await seekToNote('commit-returned');
}

/** Moves to the middle of a repair's copying. Returns how long that has taken, and the nodes that receive a copy. */
async function seekIntoCopying({ view, seekToNote, seekHalfwayTo }: Author) {
  await seekToNote('membership');
  const halfUs = await seekHalfwayTo('hydrated');
  const places = view().groups.flatMap((group) => group.places);
  return { halfUs, spares: places.flatMap(({ replacement }) => replacement?.host ?? []) };
}

/** Returns how long the copying took. */
async function heal(author: Author): Promise<Micros> {
  const { add, act, view, seekToNote, seekToCaption, shownCaption } = author;
  // A writer that stays down would draw the eye from the disk.
  await act({ op: 'restore', target: 'W' });
  while (view().instances.some(({ state }) => state !== 'open')) await seekToNote('replied');
  await destroyDisk(author, 'C1');
  add('Heal: a disk is destroyed. Five copies are left, so writes go on.', {
    destroyed: ['C1'],
    liveSegments: 5,
    isCommitted: true,
  });
  const { halfUs, spares } = await seekIntoCopying(author);
  const copyingUs = halfUs + (await seekToCaption('repair.done', 'membership-adopted'));
  expect(shownCaption().headline).toContain(`${spares} has replaced C1`);
  add(
    `Aurora copies the data to a spare node, ${spares}. Six copies have ${WORD} again.`,
    { members: spares, liveSegments: 6, repairs: 0, keepsCommits: true },
    copyingUs,
  );
  return copyingUs;
}

async function compareFailovers({ stepTo, add, shownCaption }: Author): Promise<void> {
  await stepTo('faster.load');
  add(
    'Beside MySQL, under load: its redo piles up, while Aurora’s nodes keep applying theirs.',
    shownCaption().claim,
  );
  await stepTo('faster.replay');
  add(
    'Both writers crash. After equal waits, Aurora opens, but MySQL must first replay its pile.',
    shownCaption().claim,
  );
}

async function repairTerabyte(author: Author, oneCopyUs: Micros): Promise<void> {
  const { add, view, seekToCaption } = author;
  const node = 'B5';
  const damaged = view().groups.flatMap(({ id, segments }) =>
    segments.some(({ host }) => host === node) ? id : [],
  );
  const [count, groups] = [damaged.length, view().groups.length];
  expect(groups * GROUP_GB).toBe(1_000);
  await destroyDisk(author, node);
  add(
    `At 1\u00a0TB, storage is ${groups} groups of six copies. One destroyed disk costs ${count} groups a copy.`,
    { groups, destroyed: [node], damagedGroups: damaged },
  );
  const { halfUs, spares } = await seekIntoCopying(author);
  expect(new Set(spares).size).toBe(count);
  add(
    `Each group copies from its own nodes, so all ${count} are repaired at once. Writes go on.`,
    { up: spares, canWrite: true, isStalled: false },
    halfUs,
  );
  const restUs = await seekToCaption('repair.done', 'membership-adopted');
  expect((halfUs + restUs) / oneCopyUs).toBeCloseTo(1, 1);
  add(
    `All ${count} copies are back, as quickly as one was at 10\u00a0GB. No commit was lost.`,
    { holders: spares, damagedGroups: [], keepsCommits: true },
    restUs,
  );
}

export async function writeTalk(): Promise<Tour> {
  const small = await openAuthor(HOME_FRAGMENT);
  for (const part of [write, read, failOver]) await part(small);
  const oneCopyUs = await heal(small);
  const both = await openAuthor('#q=failover');
  await compareFailovers(both);
  const large = await openAuthor(TERABYTE_FRAGMENT);
  await repairTerabyte(large, oneCopyUs);
  const moments = [small, both, large].flatMap((each) => each.moments);
  return { title: 'How Amazon Aurora works', moments };
}
