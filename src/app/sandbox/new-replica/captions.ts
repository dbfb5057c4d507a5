/** The captions of a new replica, from its empty memory to its first answer without storage. */

import { pointAt } from '../../../lessons/captions/cluster/caption-parts.ts';
import { withFacts } from '../../../lessons/captions/cluster/facts.ts';
import { nameStorage } from '../../../lessons/captions/cluster/readers.ts';
import type { ClusterView, InstanceView } from '../../../sim/aurora/view/view.ts';
import type { RunPlayer } from '../../run/run-player.ts';
import type { Caption } from '../captions/caption-parts.ts';
import type { SandboxState } from '../sandbox-state.ts';
import { findNewReplica, type Stage } from './first-reads.ts';

const describeSharing = (view: ClusterView): string =>
  `All replicas share the same ${nameStorage(view)}.`;

const describeFetching = (view: ClusterView): string =>
  `It asks storage only for a page that it lacks. ${describeSharing(view)}`;

const emptyCaption = (instance: string): Caption => ({
  id: 'replica.empty',
  headline: `${instance} is open, and its memory is empty.`,
  detail: 'It waits for its first read.',
  claim: { cachedPages: { instance, pages: 0 }, queries: { instance, sent: 0 } },
  subject: pointAt('nothing was copied', `machine:${instance}`),
});

const fetchingCaption = (instance: string, view: ClusterView): Caption => ({
  id: 'replica.fetching',
  headline: `${instance} fetches its page from one of the same ${nameStorage(view)}.`,
  detail: 'Its first read finds nothing in memory, so it fetches each page on the way to the row.',
  claim: { queries: { instance, sent: { min: 1 }, fromMemory: 0, fromStorage: 0 } },
  subject: pointAt(
    'asks storage for pages',
    `machine:${instance}`,
    'messages:read',
    'nodes',
    'client',
  ),
});

const cachedCaption = (instance: string): Caption => ({
  id: 'replica.cached',
  headline: `${instance} answers, and keeps the page in memory.`,
  detail: 'The writer sends it redo records, which keep that page up to date.',
  claim: { cachedPages: { instance, pages: { min: 1 } }, queries: { instance, fromStorage: 1 } },
  subject: pointAt('now in memory', `machine:${instance}`, 'client', 'messages:stream'),
});

const fromMemoryCaption = (instance: string, view: ClusterView): Caption => ({
  id: 'replica.from-memory',
  headline: `${instance} now answers from memory.`,
  detail: describeFetching(view),
  claim: { queries: { instance, fromMemory: { min: 1 }, fromStorage: 1 } },
  subject: pointAt('no storage node is asked', `machine:${instance}`, 'client'),
});

const PACED_CAPTIONS: Partial<Record<Stage, typeof fetchingCaption>> = {
  empty: emptyCaption,
  fetching: fetchingCaption,
  cached: cachedCaption,
  answering: fromMemoryCaption,
};

/** True if several reads have needed the same leaf page, and only the first has fetched anything. */
const hasFetchedOnce = ({ cache, misses, readShare }: InstanceView): boolean =>
  (readShare?.reads ?? 0) > 1 &&
  misses === cache.length &&
  cache.filter(({ kind }) => kind === 'leaf').length === 1;

/** Returns the caption that stays until the next act. */
function lastCaption(
  { view, diagnosis, aftermath }: SandboxState,
  replica: InstanceView,
  stage: Stage,
): Caption {
  const [{ id }, readers] = [replica, diagnosis.workloadReaders];
  const subject = pointAt('new replica, same storage', `machine:${id}`, 'client', 'messages:read');
  if (!readers.includes(id)) {
    const isIgnored = stage === 'idle' && view.instances.some(({ readShare }) => readShare);
    return {
      id: 'wait.created',
      headline: `${id} is ready to serve reads.`,
      detail: `It copied no data. ${describeSharing(view)}${isIgnored ? ` This older run’s workload sends ${id} no reads.` : ''}`,
      claim: isIgnored ? { withoutReads: [id] } : {},
      subject,
    };
  }
  if (!aftermath?.hasLaterRequest && hasFetchedOnce(replica)) return fromMemoryCaption(id, view);
  return {
    id: 'replica.serving',
    headline: `${id} now answers ${readers.length > 1 ? 'a share of ' : ''}the reads.`,
    detail: describeFetching(view),
    claim: { readers },
    subject,
  };
}

/** Returns the replica that the latest act has added, and its caption if that is to be shown. */
export function presentNewReplica(
  player: RunPlayer,
  state: SandboxState,
): { readonly id: string; readonly caption?: Caption } | null {
  const found = findNewReplica(player, state);
  if (!found) return null;
  const { replica, stage } = found;
  const { id } = replica;
  if (!stage) return { id };
  const paced = PACED_CAPTIONS[stage]?.(id, state.view);
  const caption = paced ?? lastCaption(state, replica, stage);
  const claim = { ...caption.claim, replica: id, up: [id] };
  return {
    id,
    caption: withFacts(
      { ...caption, claim },
      'new-replica',
      paced ? 'first-reads' : `shared with ${id}`,
    ),
  };
}
