import { isLossStep } from '../../../../analysis/requests/write/write-lifecycle.ts';
import { awaitsGossip, finalFate } from '../../../../analysis/requests/write/write-outcome.ts';
import { hasLostWriter } from '../../../../analysis/writes/write-progress.ts';
import type { StepCaption } from '../../library/step.ts';
import { afterActResult, withActClaim, withActResult } from '../acts.ts';
import { failoverCaption } from '../failover-captions.ts';
import { lossStepCaption, openGapCaption } from '../loss-captions.ts';
import { hasNoWriter, isCutOff } from '../obstacles.ts';
import type { WriteMoment } from '../step-moment.ts';
import { actCaption, stuckCaption } from './fault-captions.ts';
import { stageCaption } from './stage-captions.ts';

export function writeStepCaption(moment: WriteMoment): StepCaption {
  const { request: write } = moment;
  const fate = finalFate(write);
  if (fate?.client === 'uncommitted')
    return {
      id: 'step.unchanged',
      headline: afterActResult(moment, 'This statement changed no row.'),
      detail: 'There is nothing to commit.',
      claim: { batchesSent: 0 },
      subject: { parts: ['client'], label: 'reply: 0 rows', phrase: 'This statement' },
    };
  if (fate && !(write.isAccepted && write.recovery?.isComplete) && fate.client !== 'committed')
    return {
      id: 'step.failed',
      headline: afterActResult(moment, 'This write failed, and changed nothing.'),
      detail: write.reply?.problem ?? '',
      claim: { isCommitted: false },
      subject: { parts: ['client'], label: 'reply: an error', phrase: 'This write' },
    };
  return withActClaim(moment, progressCaption(moment));
}

function progressCaption(moment: WriteMoment): StepCaption {
  const { request: write, act, isStuck } = moment;
  const kind = write.steps.at(-1)?.kind;
  if (isLossStep(kind) && !act && !isStuck) return lossStepCaption(moment, kind);
  if (hasLostWriter(write) || !write.isAccepted || (hasNoWriter(moment) && (act || isStuck)))
    return failoverCaption(moment);
  if (isStuck)
    return withActResult(
      moment,
      (awaitsGossip(write) ? openGapCaption : stuckCaption)(moment),
      !isCutOff(moment),
    );
  return act ? actCaption(moment, act) : stageCaption(moment);
}
