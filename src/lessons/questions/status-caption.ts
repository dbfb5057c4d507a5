import { describeClusterStatus } from '../../status/cluster/cluster-status.ts';
import type { QuestionCaption, QuestionMoment } from './question.ts';
import { statusSubject } from './status-subject.ts';

/**
 * Returns a caption that explains what the cluster is waiting for, or null if the cluster is
 * healthy. Any question can use it.
 */
export function clusterStatusCaption({ view, group, run }: QuestionMoment): QuestionCaption | null {
  const status = describeClusterStatus(view, run.scenario.config.detection, group);
  if (!status) return null;
  const { id, headline, detail, claim, action, isWaiting } = status;
  return {
    id,
    headline,
    detail,
    claim,
    subject: statusSubject(status, view),
    isWaiting,
    ...(action ? { action: { label: action.label, acts: [action.act] } } : {}),
  };
}
