/** Says what the latest messages no longer show: the reader's word, and the latest outage. */
import type { WrittenWord } from '../../../scenario/acts/written-words.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { World } from '../../../sim/aurora/view/view-actors.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import type { Account } from '../../account/account.ts';
import type { Stretch } from '../../account/clients/experience.ts';
import { stopCauseAt } from '../../account/stop-cause.ts';
import type { WriteIndex } from '../../writes/write-index.ts';
import type { SpacetimeClaim } from '../claim.ts';
import { describeStop, describeWord } from './notes.ts';

/** Each list holds alternatives, the longest first, and is empty if there is nothing to say. */
export interface Recap {
  readonly stopTexts: readonly string[];
  readonly wordTexts: readonly string[];
  readonly claim: SpacetimeClaim;
  /** The replicas that the reader touched last. Among many, only these get lanes. */
  readonly instances: readonly string[];
}

function recapStop(stop: Stretch, nowUs: Micros): readonly string[] {
  if (stop.isOpen || stop.toUs > nowUs) return ['Writes have stopped.'];
  const texts = describeStop(stop);
  const cause = stopCauseAt(stop, nowUs);
  const withCause = cause ? [`${texts[0]} (${cause})`] : [];
  return [...withCause, ...texts].map((text) => `Earlier, ${text}.`);
}

/** The account may reach beyond the view's time. `latest` is the reader's latest word by then. */
export function recapRun(
  account: Account,
  latest: WrittenWord | undefined,
  writes: WriteIndex,
  world: World,
  view: ClusterView,
): Omit<Recap, 'instances'> {
  const stop = account.writes.findLast(
    ({ kind, fromUs, evidentUs = fromUs }) => kind === 'stopped' && evidentUs <= view.timeUs,
  );
  const word = describeWord(latest?.word, latest && writes.find(latest.statement), world, view);
  if (!stop) return { ...word, stopTexts: [] };
  return { ...word, stopTexts: recapStop(stop, view.timeUs), claim: { ...word.claim, stop } };
}
