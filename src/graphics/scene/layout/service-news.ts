import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { FailoverPhase } from '../../../sim/aurora/volume/view-change.ts';
import { isControlPlaneUp, serviceStatus } from '../../../status/components/services.ts';
import { durationText } from '../drawing/amount-words.ts';

/** What a service has to tell: longest first, the first that fits is written. */
export interface ServiceNews {
  readonly variants: readonly string[];
  readonly tone: 'busy' | 'fail';
}

const FAILOVER: Readonly<Record<FailoverPhase, string>> = {
  detecting: 'detecting the failure',
  electing: 'choosing a new writer',
  recovering: 'waiting for recovery',
  reconnecting: 'updating the endpoint',
};

/** What the control plane is changing, the most urgent first. */
function changeOf({ control, groups }: ClusterView): readonly string[] | null {
  const { failover, growing, patching, withoutZone } = control;
  if (failover?.isBlocked) return ['failover blocked: no instance', 'failover blocked', 'blocked'];
  if (failover) return [FAILOVER[failover.phase], 'failover'];
  if (growing) return [`adding PG ${growing.group}`, 'growing'];
  const group = groups.find(({ places }) => places.some(({ replacement }) => replacement));
  const place = group?.places.find(({ replacement }) => replacement);
  if (group && place?.replacement) {
    const { member, percent } = place.replacement;
    const what = `${place.member} → ${member}, ${percent}%`;
    return [`repairing PG ${group.id}: ${what}`, `repairing: ${percent}%`, 'repairing'];
  }
  const [next] = patching;
  if (next) return [`patching ${next}, ${patching.length - 1} left`, `patching ${next}`];
  return withoutZone
    ? [`3 of 4 quorum without AZ ${withoutZone}`, '3 of 4 quorum', '3 of 4']
    : null;
}

function controlNews(view: ClusterView): ServiceNews | null {
  if (!isControlPlaneUp(view))
    return { variants: ['control plane down', 'control down', 'down'], tone: 'fail' };
  const variants = changeOf(view);
  return variants && { variants, tone: 'busy' };
}

/** A backup that is younger than this is as it should be, and says nothing. */
const USUAL_LAG_US = 3_000_000;

function storeNews({ store, timeUs }: ClusterView): ServiceNews | null {
  const lagUs = store ? timeUs - store.restorableToUs : 0;
  if (store === null || store.behind === 0 || lagUs <= USUAL_LAG_US) return null;
  const behind = durationText(lagUs);
  return { variants: [`S3 backup is ${behind} behind`, `S3 lag ${behind}`], tone: 'busy' };
}

function restoredNews(view: ClusterView): ServiceNews | null {
  const { restored } = view;
  if (restored === null) return null;
  if (serviceStatus(view, 'restored')?.name === 'well')
    return {
      variants: [`restored as of ${durationText(restored.asOfUs)}`, 'restored'],
      tone: 'busy',
    };
  return { variants: [`restoring: ${restored.percent}%`, `${restored.percent}%`], tone: 'busy' };
}

const NEWS = { control: controlNews, S3: storeNews, restored: restoredNews } as const;

/** Null while all is as it should be. */
export const newsOf = (view: ClusterView, id: string): ServiceNews | null =>
  id in NEWS ? NEWS[id as keyof typeof NEWS](view) : null;

export const servicesWithNews = (view: ClusterView): readonly string[] =>
  Object.keys(NEWS).filter((id) => newsOf(view, id) !== null);
