import { COALESCING_TIMEOUT_S, segmentsWithPage } from '../../analysis/history/row/coalescing.ts';
import { valueInPage } from '../../analysis/history/row/row-value.ts';
import { recordState } from '../../sim/aurora/view/record-state.ts';
import { segmentPageView } from '../../sim/aurora/view/view-segment-contents.ts';
import { capitalize, spellCount, spellNumber } from '../../text/format.ts';
import { describeActResult, withActResult } from './acts.ts';
import {
  type CoalescingMoment,
  describeHosts,
  hostOf,
  type StepCaption,
  segmentsHoldingLog,
} from './step-moment.ts';
import { describeRowValue, nameChange } from './value-text.ts';

function waitingCaption({ request: { write, change }, group }: CoalescingMoment): StepCaption {
  const count = segmentsWithPage(change, group).length;
  const word = capitalize(nameChange(write));
  return count === 0
    ? {
        headline: `${word} is still in no page on disk.`,
        detail:
          'Reading a page does not write it to disk. Storage nodes do that later, in the background.',
      }
    : {
        headline: `${word} has reached the page on ${spellCount(count, 'disk')}.`,
        detail: 'Its redo record stays in the logs until no read and no other node can need it.',
      };
}

/** Says which failed nodes the record is kept for, or returns null if there are none. */
function describeHold(moment: CoalescingMoment): string | null {
  const segments = segmentsHoldingLog(moment);
  if (segments.length === 0) return null;
  const hosts = moment.view.hosts.filter(({ id }) => segments.some(({ host }) => host === id));
  // A node may have the record without the current writer knowing it.
  const reason = segments.every(
    (each) => !recordState(moment.view, each, moment.request.change.lsn).isStored,
  )
    ? 'will need the record to catch up'
    : 'cannot confirm having the record';
  return `${capitalize(describeHosts(hosts))}, and ${reason}.`;
}

function stageCaption(moment: CoalescingMoment): StepCaption {
  const { request, group, inspect } = moment;
  const { steps, segment, change } = request;
  const [previous, last] = [steps.at(-2), steps.at(-1)];
  const hold = describeHold(moment);
  if (last?.kind === 'timeout')
    return {
      headline: `After ${spellNumber(COALESCING_TIMEOUT_S)} seconds, the record is still in the logs.`,
      detail:
        hold ??
        'A node keeps it until a writer reports that no read and no other node can need it.',
    };
  if (!segment) return waitingCaption(moment);
  const host = hostOf(group, segment);
  const { stored } = inspect((world) => segmentPageView(world, segment, change.page));
  const row = describeRowValue(valueInPage(stored, change));
  const merged = `It merged its redo records into the page on disk, where ${row}. No commit waits for this.`;
  if (moment.isStuck)
    return {
      headline: `${host} coalesces the page, but keeps the record for now.`,
      detail: `In its page on disk, ${row}. ${hold}`,
    };
  if (last?.kind === 'coalesced')
    return { headline: `Later, ${host} coalesces the page.`, detail: merged };
  return previous?.at.timeUs === last?.at.timeUs
    ? { headline: `${host} coalesces the page, and discards the record.`, detail: merged }
    : {
        headline: `${host} discards the redo record.`,
        detail: `No read needs it now. In the page on disk, ${row}.`,
      };
}

/** Returns the caption for the current step of a row's way into a page on disk. */
export function coalescingCaption(moment: CoalescingMoment): StepCaption {
  const { act, isStuck, request, view } = moment;
  const hasJustCoalesced =
    !act && request.segment && request.steps.at(-1)?.at.timeUs === view.timeUs;
  const hold = isStuck && describeHold(moment);
  if (hold && !hasJustCoalesced) {
    const caption = {
      headline: 'The record must stay in the logs for now.',
      detail: hold,
    };
    return withActResult(moment, caption, false);
  }
  const caption = stageCaption(moment);
  return act
    ? { headline: `${describeActResult(moment, act)}.`, detail: caption.headline }
    : caption;
}
