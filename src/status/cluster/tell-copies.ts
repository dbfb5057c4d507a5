import type { ClusterView, GroupView } from '../../sim/aurora/view/view.ts';
import { capitalize, formatCount, plural, spellCount } from '../../text/format.ts';
import { nodesAre } from '../components/node-names.ts';
import { classifyStorage, startingIn } from './classify.ts';
import type { ClusterStatus, StatusContext } from './contract.ts';
import { findRemedy, rescue } from './mending.ts';
import { lateIn } from './reach.ts';
import { filledPercent, notBackedUp } from './repair.ts';

/** Longer than a commit takes that waits for nothing but its answers. */
const USUAL_US = 5_000;

export const more = (count: number): string => spellCount(count, 'more segment');

export const reachable = ({ healthy, copies }: GroupView): string =>
  `${healthy} of ${copies} segments ${plural(healthy, 'is', 'are')} available.`;

/** Which group, where others are better off. */
export const inGroup = ({ groups }: ClusterView, { id, healthy }: GroupView): string =>
  groups.every((each) => each.healthy === healthy) ? '' : ` in PG ${id}`;

export const describeRestartingNodes = (names: readonly string[]): string =>
  `${nodesAre(names)} restarting`;

function describeStorageRestart(names: readonly string[], isHalted: boolean): ClusterStatus {
  return {
    headline: `${capitalize(describeRestartingNodes(names))}.`,
    why: 'Gossip will then fill in any missed redo records.',
    action: null,
    isHalted,
    awaits: true,
  };
}

export const repairProgress = (percent: number): string =>
  `Repair is rebuilding a segment: ${percent}% copied.`;

/** Too few copies answer for a write. */
function describeLostWriteQuorum(context: StatusContext): ClusterStatus {
  const { view, group, lack } = context;
  const { healthy } = group;
  const remedy = rescue(context);
  const which = inGroup(view, group);
  const so = { isHalted: true, ...remedy };
  const only = notBackedUp(group);
  const isAtRisk = healthy > 0 && !group.readsOk && only > 0;
  const reads = healthy > 0 ? 'Reads continue.' : 'A node that is down keeps its data.';
  const risk = `${formatCount(only, 'redo record is', 'redo records are')} not backed up yet.`;
  const why = `${reachable(group)} ${isAtRisk ? risk : reads}`;
  if (remedy.action === null && !remedy.awaits)
    return { ...so, headline: `Too many segments are destroyed${which}.`, why };
  if (remedy.action?.target === 'S3') {
    const left =
      only > 0
        ? `The backup is missing up to ${formatCount(only, 'redo record')}.`
        : 'The backup has every redo record.';
    return {
      ...so,
      headline: `Too many segments are destroyed${which}.`,
      why: left,
    };
  }
  const percent = filledPercent(view, group);
  const comes = percent === null ? why : repairProgress(percent);
  const headline =
    percent === null || remedy.action
      ? `Writes are blocked: the write quorum needs ${more(lack)}${which}.`
      : 'Writes are blocked until a segment is repaired.';
  return { ...so, headline, why: comes };
}

/** Enough copies answer, but some of them lack what others have, and confirm no write before. */
function describeLaggingSegments(context: StatusContext): ClusterStatus | null {
  const { view, asker } = context;
  const waits = asker?.waitingCommits.some(({ sinceUs }) => view.timeUs - sinceUs > USUAL_US);
  if (!waits) return null;
  const late = [...new Set(view.groups.flatMap((group) => lateIn(view, group, asker)))];
  if (late.length === 0) return null;
  return {
    headline: `Writes are blocked: ${nodesAre(late)} catching up.`,
    why: 'A segment counts toward the write quorum only after it has filled its gaps.',
    action: findRemedy(context).action,
    isHalted: true,
    awaits: true,
  };
}

/** Copies are away or on their way back; null while all of them answer. */
export function describeStorageStatus(context: StatusContext): ClusterStatus | null {
  const { view, group, lack, asker } = context;
  const state = classifyStorage(view, group, lack === 0);
  if (state === 'restarting') return describeStorageRestart(startingIn(view), lack > 0);
  if (state === 'no-quorum') return describeLostWriteQuorum(context);
  const late = describeLaggingSegments(context);
  if (late) return late;
  if (state === 'healthy') return null;
  const rest = 'needs only a write quorum, not every segment.';
  return {
    headline: `Writes continue with ${spellCount(group.healthy, 'segment')}${inGroup(view, group)}.`,
    why: asker?.id === 'W' ? `The writer ${rest}` : `${asker?.id}, the new writer, ${rest}`,
    isHalted: false,
    ...findRemedy(context),
  };
}
