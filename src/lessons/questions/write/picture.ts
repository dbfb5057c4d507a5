import { hasLostWriter } from '../../../analysis/history/write-lifecycle.ts';
import type { WriteMoment } from '../../stepping/step-moment.ts';
import type { ClusterChoice } from '../cluster-renderer.ts';
import type { QuestionMoment } from '../question.ts';
import { isWorkedExample } from './lossy-run.ts';
import { latestUserWrite } from './user-write.ts';
import { chooseVdlPicture } from './vdl-picture.ts';

/**
 * Opens the writer until the first node has stored the write, because the page stays there. Once the
 * records are sent, the captions speak of LSNs, and from the first ack on of SCLs.
 */
function chooseStepPicture({ request: write, group, view }: WriteMoment): ClusterChoice {
  const followed = { follows: 'write', write, group } as const;
  const stageCount = write.stages.length;
  if (stageCount > 2) return { ...followed, show: ['axis', 'scls'] };
  const isInWriter = write.isAccepted && !write.reply && !hasLostWriter(write);
  const opened = isInWriter ? { id: view.endpoint.writer } : null;
  return { ...followed, opened, show: stageCount > 1 ? ['axis'] : [] };
}

export function chooseWritePicture(moment: QuestionMoment): ClusterChoice {
  if (isWorkedExample(moment.run)) return chooseVdlPicture(moment);
  if (moment.writeStep) return chooseStepPicture(moment.writeStep);
  if (latestUserWrite(moment) || moment.view.groups.length > 1) return {};
  // The logs would answer the prediction, and another session's write would be taken for the user's.
  const hide = moment.isPredicting ? (['logs', 'durable line', 'messages'] as const) : [];
  return { write: null, countsNodes: true, hide };
}
