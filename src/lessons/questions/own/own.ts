import { currentWriter } from '../../../status/components/nodes.ts';
import { spellCount } from '../../../text/format.ts';
import { createQuestionRenderer } from '../cluster-renderer.ts';
import type { Question, QuestionCaption, QuestionMoment, QuestionOpening } from '../question.ts';
import { sixCopiesRun } from '../six-copies-run.ts';
import { clusterStatusCaption } from '../status-caption.ts';

/**
 * Opens a cluster with two replicas and no background workload, so all activity comes from the
 * user.
 */
const opening = (): QuestionOpening => ({
  run: sixCopiesRun({ replicas: 2, workload: { on: false } }),
  at: { timeUs: 1_000, n: 0 },
  rateUs: 500,
});

/**
 * Returns a caption that explains what the cluster is waiting for. If the cluster is healthy, the
 * caption says so and shows `idleDetail`.
 */
export function clusterCaption(moment: QuestionMoment, idleDetail: string): QuestionCaption {
  const writer = currentWriter(moment.view)?.id;
  const writerName = writer === 'W' ? 'The writer' : writer;
  const headline = `${writerName} and all ${spellCount(moment.group.copies, 'storage node')} are up.`;
  return (
    clusterStatusCaption(moment) ?? {
      id: 'own.healthy',
      headline,
      detail: idleDetail,
      claim: { writer, canWrite: true, liveSegments: moment.group.copies },
      isWaiting: false,
    }
  );
}

/**
 * The "Try your own" screen: a sandbox in which the user runs SQL and kills components while the
 * caption reports the cluster's status.
 */
export const sandboxQuestion: Question = {
  opening,
  caption: (moment) =>
    clusterCaption(
      moment,
      'Run SQL above, or use the power icons to kill a node, an instance, or an AZ.',
    ),
  createRenderer: (measure) => createQuestionRenderer(measure),
};
