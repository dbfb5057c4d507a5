/** Says what the latest messages no longer show: the reader's word, and the latest outage. */
import type { WrittenWord } from '../../../scenario/acts/written-words.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { World } from '../../../sim/aurora/view/view-actors.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import type { Account } from '../../account/account.ts';
import type { WriteIndex } from '../../writes/write-index.ts';
import { describeStop, describeWord } from './notes.ts';

/** Each list holds alternatives, the longest first, and is empty if there is nothing to say. */
interface RecapTexts {
  readonly stopTexts: readonly string[];
  readonly wordTexts: readonly string[];
}

export interface Recap extends RecapTexts {
  /** The replicas that the reader touched last. Among many, only these get lanes. */
  readonly instances: readonly string[];
}

function describeLatestStop({ writes }: Account, nowUs: Micros): readonly string[] {
  const stop = writes.findLast(
    ({ kind, fromUs, evidentUs = fromUs }) => kind === 'stopped' && evidentUs <= nowUs,
  );
  if (!stop) return [];
  if (stop.isOpen || stop.toUs > nowUs) return ['Writes have stopped.'];
  const texts = describeStop(stop).slice(-2);
  const withCause = stop.cause ? [`${texts[0]} (${stop.cause})`] : [];
  return [...withCause, ...texts].map((text) => `Earlier, ${text}.`);
}

/** The account may reach beyond the view's time. `latest` is the reader's latest word by then. */
export const recapRun = (
  account: Account,
  latest: WrittenWord | undefined,
  writes: WriteIndex,
  world: World,
  view: ClusterView,
): RecapTexts => ({
  stopTexts: describeLatestStop(account, view.timeUs),
  wordTexts: latest ? describeWord(latest.word, writes.find(latest.statement), world, view) : [],
});
