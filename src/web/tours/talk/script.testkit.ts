/**
 * The talk's script. It finds each moment in the current engine's runs, and takes the names and the
 * figures in its captions from there.
 */
import { TERABYTE_FRAGMENT } from '../../../lessons/names.ts';
import { HOME_FRAGMENT } from '../../../app/url/fragment.ts';
import type { Tour } from '../../../scenario/tours/tour.ts';
import { DEFAULT_WORD, quoteWord } from '../../../text/word.ts';
import { type Author, openAuthor } from './author.testkit.ts';

const WORD = quoteWord(DEFAULT_WORD);

async function write({ stepTo, add }: Author): Promise<void> {
  await stepTo('step.in-memory');
  add(`Write: ${WORD} changes a page in the writer’s memory. Storage has nothing yet.`, {});
  await stepTo('step.sent');
  add('Only the change goes out, as redo records to six nodes. The page is never sent.', {});
  await stepTo('step.quorum');
  add('Four acks of six make it durable. The commit does not wait for the rest.', {acks: 4});
}

async function read({ stepTo, add, press, controls }: Author): Promise<void> {
  await stepTo('step.committed');
  await press(() => controls.readBack());
  await stepTo('read.request');
  add('Read: the replica lacks the page, so it asks one storage node.', {});
  await stepTo('read.reconstructed');
  add(`The node applies the redo to an old page, and gets ${WORD}.`, {});
  await stepTo('result.kept');
}

async function failOver({ player, add, press, controls, seekToNote, stepTo, seekTo }: Author): Promise<void> {
  await press(() => player.pause());
  await controls.act({ op: 'crash', target: 'W' });
  const crashUs = player.position().timeUs;
  const noticedUs = await seekToNote('failover');
  await seekTo((crashUs + noticedUs) / 2);
  add('Fail over: the writer crashes.', {});
  await seekToNote('recovery-points');
  add('R1 restarts as the writer, and asks storage where the log ends.', {});
  await seekToNote('volume-opened');
  add('open', {});
  await press(() => controls.showRead());
  for (let i = 0; i < 6 && !arguments[0].shownCaption().id.startsWith('result'); i++) await press(() => controls.forward());
  add('read', {});
}

async function heal({ player, add, controls, seekToNote, seekTo }: Author, node: string): Promise<void> {
  await controls.act({ op: 'lose', target: node });
  await seekToNote('commit-returned');
  add('Heal', {});
  const fromUs = await seekToNote('membership');
  const toUs = await seekToNote('hydrated');
  await seekTo((fromUs + toUs) / 2);
  add('copying', {});
  await seekTo(toUs + 500_000);
  add('done', {});
}

export async function writeTalk(): Promise<Tour> {
  const small = await openAuthor(HOME_FRAGMENT);
  await write(small);
  await read(small);
  small.stop();
  await failOver(small);
  small.stop();
  await heal(small, 'C1');
  const both = await openAuthor('#q=failover');
  await both.stepTo('faster.load');
  both.add('load', {});
  await both.stepTo('faster.replay');
  both.add('replay', {});
  await both.stepTo('faster.opened');
  both.add('opened', {});
  const large = await openAuthor(TERABYTE_FRAGMENT);
  await heal(large, 'B5');
  return { title: 'How Aurora works', moments: [small, both, large].flatMap(({ moments }) => moments) };
}
