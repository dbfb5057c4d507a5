/** Says what the latest messages no longer show: the reader's word, and the latest outage. */
import { isRecordAnnulled } from '../../../sim/aurora/view/record-state.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { World } from '../../../sim/aurora/view/view-actors.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { quoteWord } from '../../../text/word.ts';
import type { Account } from '../../account/account.ts';
import type { WriteLifecycle } from '../../requests/write/write-lifecycle.ts';
import { describeStop, describeWord } from './notes.ts';
import { sqlOf, wordEntryBefore } from './scope.ts';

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

/** The account may reach beyond the view's time. `writes` are the reader's recent ones. */
export function recapRun(
  account: Account,
  writes: readonly WriteLifecycle[],
  world: World,
  view: ClusterView,
): RecapTexts {
  const stopTexts = describeLatestStop(account, view.timeUs);
  const entry = wordEntryBefore(account, view.timeUs);
  const word = entry?.action?.word;
  if (!word) return { stopTexts, wordTexts: [] };
  const write = writes.find(({ statement }) => sqlOf(entry)?.statements.includes(statement));
  if (write) {
    // These lifecycles end with the reply, which can precede the recovery.
    const isDiscarded =
      write.isDiscarded ||
      write.groups.some(({ id, lastLsn }) => isRecordAnnulled(view, lastLsn, id));
    return { stopTexts, wordTexts: describeWord(word, { ...write, isDiscarded }, world, view) };
  }
  const isWaiting = !entry.answer || entry.answer.at.timeUs > view.timeUs;
  return { stopTexts, wordTexts: isWaiting ? [`Your ${quoteWord(word)} is still waiting.`] : [] };
}
