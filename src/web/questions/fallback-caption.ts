import { groupQuorumStatus } from '../../analysis/history/group-status.ts';
import type { QuestionCaption, QuestionMoment } from '../../lessons/kit/question.ts';
import { clusterStatusCaption } from '../../lessons/kit/status-caption.ts';
import { sandboxCaption } from '../sandbox/sandbox-caption.ts';

/**
 * Returns a generic caption about the cluster's state, for moments at which the question has no
 * caption of its own.
 */
export function fallbackCaption(moment: QuestionMoment): QuestionCaption {
  const { view, group, write, run, lostCommitCount } = moment;
  const statusCaption = lostCommitCount === 0 ? clusterStatusCaption(moment) : null;
  if (statusCaption) return statusCaption;
  const quorumStatus = groupQuorumStatus(view, group, write);
  const interventions = run.interventions.filter(({ at }) => at.timeUs <= view.timeUs);
  const { id, headline, detail, claim, subject } = sandboxCaption({
    view,
    group,
    quorumStatus,
    interventions,
    lostCommitCount,
  });
  return { id, headline, detail, claim, subject };
}
