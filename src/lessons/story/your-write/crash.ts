/** Between the commit and the read, the first part invites the reader to crash the writer. */
import { awaitsGossip, hasCommitted } from '../../../analysis/requests/write/write-outcome.ts';
import { hasLostWriter } from '../../../analysis/writes/write-progress.ts';
import type { Intervention } from '../../../sim/aurora/intervention.ts';
import { comparePositions } from '../../../sim/engine/time.ts';
import type { Caption } from '../../../text/caption.ts';
import { actionAtEnd } from '../../captions/stepper/end-action.ts';
import { type AnyMoment, isWriteMoment, writeOf } from '../../captions/stepper/step-moment.ts';
import { readBackAct } from '../../captions/stepper/word-acts.ts';

/** Returns the writer that the story crashes between the commit and the read-back, or null. */
export function writerToCrash(moment: AnyMoment): string | null {
  if (!isWriteMoment(moment) || actionAtEnd(moment) !== 'read') return null;
  const write = moment.request;
  const isDone = hasCommitted(write) && !awaitsGossip(write);
  return isDone && !hasLostWriter(write) ? write.instance : null;
}

/** True for the crash that the story invites: right after an undisturbed write's reply, and before the read. */
export function isInvitedCrash({ act, at }: Intervention, step: AnyMoment): boolean {
  const write = writeOf(step);
  if (act.op !== 'crash' || act.target !== write?.instance) return false;
  if (write.losses || !readBackAct(write, write.instance)) return false;
  const previous = write.steps.findLast((each) => comparePositions(each.at, at) <= 0);
  const readAt = isWriteMoment(step) ? undefined : step.request.steps[0]?.at;
  return previous?.kind === 'answered' && (!readAt || comparePositions(at, readAt) < 0);
}

/** Invites the reader to do in the picture what the main button would do. */
export const withCrashPrompt = (
  { subject, ...caption }: Caption,
  writer: string,
  isTouch: boolean,
): Caption & { readonly prompt: string } => ({
  ...caption,
  subject: subject && { ...subject, parts: [...subject.parts, `power:${writer}`] },
  prompt: `Does it survive a crash? ${isTouch ? 'Tap' : 'Click'} the writer.`,
});
