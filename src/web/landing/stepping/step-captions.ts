import type { PageReadLifecycle } from '../../../analysis/history/page-read-lifecycle.ts';
import type { WriteLifecycle } from '../../../analysis/history/write-lifecycle.ts';
import { tallyAcks } from '../../../graphics/scene/landing/ack-tally.ts';
import {
  currentWriter,
  findInstanceView,
  isActiveWriter,
} from '../../../status/components/nodes.ts';
import { capitalize, plural, spellCount, spellNumber } from '../../../text/format.ts';
import type { Caption } from '../landing-caption.ts';
import type { LandingState } from '../landing-state.ts';
import { isLifecycleComplete } from '../lifecycle-stages.ts';

function statementKindText({ text }: WriteLifecycle): string {
  const verb = /^\s*(INSERT|UPDATE|DELETE)\b/i.exec(text)?.[1]?.toUpperCase() ?? 'write';
  return `${/^[IU]/.test(verb) ? 'an' : 'a'} ${verb}`;
}

function quorumCaption({ view, moment, quorumStatus }: LandingState): Caption {
  const { acked } = tallyAcks(moment);
  const pending = quorumStatus.reachable - acked;
  const last = plural(pending, 'ack arrives', `${spellNumber(pending)} acks arrive`);
  const later = pending > 0 ? ` The last ${last} later.` : '';
  return {
    headline: `${capitalize(spellCount(acked, 'ack'))}: the write is durable.`,
    detail: `The volume durable LSN (VDL) advances to ${view.volume.vdl}.${later}`,
  };
}

function writeCaption(write: WriteLifecycle, state: LandingState): Caption {
  switch (write.stages.length) {
    case 1:
      return {
        headline: `A client sends ${statementKindText(write)} to the writer.`,
        detail:
          'The writer changes the page in its buffer cache and logs the change as redo records.',
      };
    case 2:
      return {
        headline: 'Only the redo records cross the network.',
        detail: 'Each has a log sequence number (LSN). The 16 KB page is never sent.',
      };
    case 3:
      return {
        headline: `${write.storedBy} writes the records to disk, then acknowledges.`,
        detail: 'The ack carries its segment complete LSN (SCL), up to which its log has no gaps.',
      };
    case 4:
      return quorumCaption(state);
    default:
      return {
        headline: 'The writer confirms the commit to the client.',
        detail: 'Storage nodes apply the redo records to the page later, in the background.',
      };
  }
}

/**
 * Describes the applied records. Several records may change one row, so the text counts both
 * records and rows.
 */
function describeAppliedRecords({ recordCount, rows, lsnByKey }: PageReadLifecycle): string {
  const count = recordCount ?? 0;
  const changed = rows.filter(({ key }) => lsnByKey.has(key)).length;
  const applied = `It applied ${spellCount(count, 'redo record')}${count > 1 ? ' in LSN order' : ''}`;
  const highlighted = plural(
    changed,
    'highlighted row',
    `${spellNumber(changed)} highlighted rows`,
  );
  return changed > 0 ? `${applied}, which changed the ${highlighted}.` : `${applied}.`;
}

function pageCaption(page: PageReadLifecycle, { view, group }: LandingState): Caption {
  const { stages, instance, recordCount } = page;
  const host = group.segments.find(({ id }) => id === page.segment)?.host ?? page.segment;
  const isReplica = findInstanceView(view, instance)?.role === 'replica';
  const reader = isReplica ? `Read replica ${instance}` : 'The writer';
  switch (stages.length) {
    case 1:
      return {
        headline: `${reader} needs page ${page.page}.`,
        detail: `The page is not in its buffer cache, so it asks one up-to-date storage node, ${host}.`,
      };
    case 2:
      return {
        headline: `${host} finds an older version of the page.`,
        detail: `Its log holds ${spellCount(recordCount ?? 0, 'newer redo record')} for this page.`,
      };
    case 3:
      return recordCount === 0
        ? {
            headline: `${host} already has the current page.`,
            detail: 'No redo records need applying.',
          }
        : {
            headline: `${host} reconstructs the page from its redo log.`,
            detail: describeAppliedRecords(page),
          };
    default:
      return {
        headline: `${reader} receives the page.`,
        detail: 'A normal read asks one storage node, not a quorum.',
      };
  }
}

/**
 * Returns the caption for the current step. Returns null if the user is not stepping, or if a
 * failure has stalled the write and must be explained instead.
 */
export function stepCaption(state: LandingState): (Caption & { readonly isLast: boolean }) | null {
  const { page, write, stepping, isStalled, group } = state.moment;
  if (page) return { ...pageCaption(page, state), isLast: isLifecycleComplete(page) };
  const writer = currentWriter(state.view);
  const canProceed = group.writesOk && !isStalled && writer !== undefined && isActiveWriter(writer);
  if (!stepping || !write || !canProceed) return null;
  return { ...writeCaption(write, state), isLast: isLifecycleComplete(write) };
}
