import { segmentsWithPage } from '../../../analysis/requests/row/coalescing.ts';
import { valueInPage } from '../../../analysis/requests/row/row-value.ts';
import { describeHosts } from '../../../analysis/wording/act-result.ts';
import { describeRecovered } from '../../../analysis/wording/fate.ts';
import { fateOf } from '../../../analysis/writes/write-fate.ts';
import { recordState } from '../../../sim/aurora/view/record-state.ts';
import { segmentPageView } from '../../../sim/aurora/view/view-segment-contents.ts';
import { hostOf } from '../../../status/components/groups.ts';
import type { Clause } from '../../../text/caption.ts';
import { capitalize, spellCount, spellNumber } from '../../../text/format.ts';
import { WRITE_OUTCOME } from '../library/outcome.ts';
import { COALESCED, describeRowValue } from '../library/read.ts';
import type { StepCaption } from '../library/step.ts';
import { actResultCaption, stuckSubject, withActResult } from './acts.ts';
import { describeDisksLeft } from './disks.ts';
import type { CoalescingMoment } from './step-moment.ts';
import { segmentsHoldingLog } from './step-moment.ts';
import { nameChange } from './value-text.ts';

function waitingCaption({ request: { write, change }, group }: CoalescingMoment): StepCaption {
  const count = segmentsWithPage(change, group).length;
  const word = capitalize(nameChange(write));
  const claim = { pagesWithChange: { page: change.page, lsn: change.lsn, disks: count } };
  return count === 0
    ? {
        id: 'coalescing.not-started',
        headline: `${word} has not reached a page on disk yet.`,
        detail:
          'Reading a page does not write it to disk. Storage nodes do that later, in the background.',
        claim,
        subject: { parts: ['pages'], label: 'pages on disk: still old', phrase: 'a page on disk' },
      }
    : {
        id: 'coalescing.started',
        headline: `${word} has reached the page on ${spellCount(count, 'disk')}.`,
        detail: 'Its redo record stays in the logs until no read and no other node can need it.',
        claim,
        subject: { parts: ['pages'], label: 'pages on disk', phrase: 'the page' },
      };
}

function isActOnHolder(moment: CoalescingMoment): boolean {
  const { act } = moment;
  return segmentsHoldingLog(moment).some(
    ({ host }) => act && 'target' in act && host === act.target,
  );
}

/** Says which failed nodes the record is kept for, or returns null if there are none. */
function describeHold(moment: CoalescingMoment): Clause | null {
  const segments = segmentsHoldingLog(moment);
  if (segments.length === 0) return null;
  const hosts = moment.view.hosts.filter(({ id }) => segments.some(({ host }) => host === id));
  // A node may have the record without the current writer knowing it.
  const isMissing = segments.every(
    (each) => !recordState(moment.view, each, moment.request.change.lsn).isStored,
  );
  const reason = isMissing
    ? 'will need the record to catch up'
    : 'cannot confirm having the record';
  const ids = hosts.map(({ id }) => id);
  return {
    text: `${capitalize(describeHosts(hosts))}, and ${reason}.`,
    claim: { unreachable: ids, missingOn: isMissing ? ids : [] },
  };
}

function stageCaption(moment: CoalescingMoment): StepCaption {
  const { request, group, inspect } = moment;
  const { steps, segment, change } = request;
  const [previous, last] = [steps.at(-2), steps.at(-1)];
  const hold = describeHold(moment);
  if (last?.kind === 'annulled') {
    const isConfirmed = fateOf(request.write).client === 'committed';
    const { label, predicate } = describeRecovered(false, isConfirmed);
    return {
      id: 'coalescing.annulled',
      headline: `${capitalize(nameChange(request.write))} ${predicate}.`,
      detail: WRITE_OUTCOME.caption({ word: null, isKept: false, isConfirmed }).detail,
      claim: { isAnnulled: true },
      subject: { parts: ['logs'], label: 'logs after recovery', phrase: label },
    };
  }
  if (last?.kind === 'timeout')
    return {
      id: 'coalescing.timeout',
      headline: `After ${spellNumber(Math.floor((last.at.timeUs - (steps[0]?.at.timeUs ?? 0)) / 1e6))} seconds, the record is still in the logs.`,
      detail:
        hold?.text ??
        'A node keeps it until a writer reports that no read and no other node can need it.',
      claim: { logsWithRecord: { lsn: change.lsn, logs: { min: 1 } } },
      subject: stuckSubject(moment, 'logs', 'logs with the record'),
    };
  if (!segment) return waitingCaption(moment);
  const host = hostOf(group, segment);
  const { stored } = inspect((world) => segmentPageView(world, segment, change.page));
  const value = valueInPage(stored, change);
  const storedValue = { node: host, page: change.page, value };
  const discarded = { node: host, lsn: change.lsn };
  const row = describeRowValue(value);
  const merged = COALESCED.caption(storedValue);
  if (moment.isStuck)
    return {
      id: 'coalescing.keeps-record',
      headline: `${host} coalesces the page, but keeps the record for now.`,
      detail: `In its page on disk, ${row}. ${hold?.text}`,
      claim: { storedValue, ...hold?.claim },
      subject: { parts: [`machine:${host}`], label: 'new page, old record', phrase: host },
    };
  if (last?.kind === COALESCED.stop) return merged;
  return previous?.at.timeUs === last?.at.timeUs
    ? {
        ...merged,
        id: 'coalescing.merged-and-discarded',
        detail: `In the background, ${host} coalesces the redo into its page, and cleans up the record.`,
        claim: { storedValue, discarded },
      }
    : {
        id: 'coalescing.discarded',
        headline: `${host} cleans up the redo record.`,
        detail: `No read needs it now. In the page on disk, ${row}.`,
        claim: { storedValue, discarded },
        subject: { parts: [`machine:${host}`], label: 'node with the updated page', phrase: host },
      };
}

export function coalescingCaption(moment: CoalescingMoment): StepCaption {
  const { act, isStuck, request, view } = moment;
  const hasJustCoalesced =
    !act && request.segment && request.steps.at(-1)?.at.timeUs === view.timeUs;
  const hold = isStuck && describeHold(moment);
  if (hold && !hasJustCoalesced) {
    const caption = {
      id: 'coalescing.held',
      headline: 'The record must stay in the logs for now.',
      detail: hold.text,
      claim: hold.claim,
      subject: stuckSubject(moment, 'logs', 'logs: kept for a failed node'),
    };
    return withActResult(moment, caption, isActOnHolder(moment));
  }
  const caption = stageCaption(moment);
  return act
    ? actResultCaption(moment, act, {
        id: 'coalescing.after-act',
        detail: describeDisksLeft(moment) || caption.headline,
      })
    : caption;
}
