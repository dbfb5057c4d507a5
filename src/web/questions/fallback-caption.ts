import { sandboxCaption } from '../../app/sandbox/sandbox-caption.ts';
import type { QuestionCaption, QuestionMoment } from '../../lessons/kit/question.ts';
import { clusterStatusCaption, diagnoseMoment } from '../../lessons/kit/status-caption.ts';

/**
 * Returns a generic caption about the cluster's state, for moments at which the question has no
 * caption of its own.
 */
export function fallbackCaption(moment: QuestionMoment): QuestionCaption {
  const { view, group, run } = moment;
  const statusCaption = clusterStatusCaption(moment);
  if (statusCaption) return statusCaption;
  const interventions = run.interventions.filter(({ at }) => at.timeUs <= view.timeUs);
  const context = { view, group, interventions, diagnosis: diagnoseMoment(moment) };
  const { id, headline, detail, claim, subject } = sandboxCaption(context);
  return { id, headline, detail, claim, subject };
}
