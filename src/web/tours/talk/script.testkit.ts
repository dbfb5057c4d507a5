/**
 * The talk's script. It finds each moment in the current engine's runs, and takes the names and the
 * figures in its captions from there. A caption shows while playback is still on the way to its moment,
 * so it must be true there too.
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
/** In a still picture, a copy in mid-flight seems to come from whichever node it is passing. */
const NEARLY_ARRIVED = 0.96;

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
  add(`The client reads ${WORD}. One reply is enough: a read needs no quorum.`, {
    ...shownCaption().claim,
    valueRead: DEFAULT_WORD,
  });
}

async function failOver(author: Author): Promise<void> {
  const { add, act, press, controls, seekToNote, seekToward, stepTo } = author;
  await act({ op: 'crash', target: 'W' });
  await seekToward('failover', 0.5);
  add(`Fail over: the writer crashes, and writes stop. Storage still has ${WORD}.`, {
    down: ['W'],
    hasWriter: false,
    keepsCommits: true,
    segmentsWithWrite: 6,
  });
  await seekToNote('recovery-points');
  add(
    'The replica is the next writer. It replays nothing: it only asks storage how far the log is durable.',
    {
      recovering: 'R1',
      recoveryKeepsWrite: true,
    },
  );
  await seekToNote('volume-opened');
  await press(() => controls.showRead());
  await stepTo('result.word');
  add(`The new writer is open, on the same storage. ${WORD} has survived.`, {
    writer: 'R1',
    valueRead: DEFAULT_WORD,
    keepsCommits: true,
  });
}

const groupsOn = ({ groups }: ReturnType<Author['view']>, node: string) =>
  groups.flatMap(({ id, segments }) => (segments.some(({ host }) => host === node) ? id : []));

/** Destroys a node's disk as a write to it starts, and stops when that write has committed. */
async function destroyDisk({ act, view, seekToNote }: Author, target: string): Promise<void> {
  const groups = groupsOn(view(), target);
  await seekToNote(
    'mtr-closed',
    (note) =>
      note.type === 'mtr-closed' && note.records.every(({ group }) => groups.includes(group)),
  );
  await act({ op: 'lose', target });
  await seekToNote('commit-returned');
}

/** Moves to near the end of a repair's copying. Returns how long that has taken, and the nodes that receive a copy. */
async function seekIntoCopying({ view, seekToNote, seekToward }: Author) {
  await seekToNote('membership');
  const copiedUs = await seekToward('hydrated', NEARLY_ARRIVED);
  const places = view().groups.flatMap((group) => group.places);
  return { copiedUs, spares: places.flatMap(({ replacement }) => replacement?.host ?? []) };
}

/** Returns how long the copying took. */
async function heal(author: Author): Promise<Micros> {
  const { add, act, view, seekToNote, seekToCaption, shownCaption } = author;
  // A writer that stays down would draw the eye from the disk.
  await act({ op: 'restore', target: 'W' });
  while (view().instances.some(({ state }) => state !== 'open')) await seekToNote('replied');
  await destroyDisk(author, 'C1');
  add(
    'Heal: the old writer returns as a replica. Then a disk is destroyed, and writes go on with five copies.',
    {
      destroyed: ['C1'],
      liveSegments: 5,
      isCommitted: true,
    },
  );
  const { copiedUs, spares } = await seekIntoCopying(author);
  const copyingUs = copiedUs + (await seekToCaption('repair.done', 'membership-adopted'));
  expect(shownCaption().headline).toContain(`${spares} has replaced C1`);
  add(
    `Aurora copies the data to a spare node, ${spares}, until six copies have ${WORD} again.`,
    { members: spares, liveSegments: 6, repairs: 0, keepsCommits: true },
    copyingUs,
  );
  return copyingUs;
}

async function compareFailovers({ stepTo, add, shownCaption }: Author): Promise<void> {
  await stepTo('faster.load');
  add(
    'Beside MySQL: each Aurora node applies its own copy of the redo. MySQL’s disks cannot, so a crash leaves their pile to one server.',
    shownCaption().claim,
  );
  await stepTo('faster.replay');
  add(
    'Both writers crash. After equal waits, Aurora opens. In MySQL, one server must first replay the whole pile.',
    shownCaption().claim,
  );
}

async function repairTerabyte(author: Author, oneCopyUs: Micros): Promise<void> {
  const { add, view, seekToCaption } = author;
  const node = 'B5';
  const damaged = groupsOn(view(), node);
  const [count, groups] = [damaged.length, view().groups.length];
  expect(groups * GROUP_GB).toBe(1_000);
  await destroyDisk(author, node);
  add(
    `At 1\u00a0TB, storage is ${groups} groups of six copies. A destroyed disk costs ${count} groups a copy, but they still commit.`,
    { groups, destroyed: [node], damagedGroups: damaged, isCommitted: true },
  );
  const { copiedUs, spares } = await seekIntoCopying(author);
  expect(new Set(spares).size).toBe(count);
  add(
    `After a wait, all ${count} groups copy at once, each from its own nodes. That takes as long as one copy did.`,
    { up: spares, canWrite: true, isStalled: false },
    copiedUs,
  );
  const restUs = await seekToCaption('repair.done', 'membership-adopted');
  expect((copiedUs + restUs) / oneCopyUs).toBeCloseTo(1, 1);
  add(
    'No commit is lost. In short: the writer sends only redo. Storage builds the pages, outlives the writer, and heals itself.',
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
