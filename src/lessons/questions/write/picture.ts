import { hasLostWriter } from '../../../analysis/writes/write-progress.ts';
import { createTrafficRenderer } from '../../../graphics/scene/lesson-diagrams/write-traffic.ts';
import { gossipArrows } from '../../captions/stepper/loss-picture.ts';
import type { WriteMoment } from '../../captions/stepper/step-moment.ts';
import { type ClusterChoice, createQuestionRenderer } from '../../kit/cluster-renderer.ts';
import { rendererFor, switchingRenderer } from '../../kit/diagram-renderer.ts';
import type { Question, QuestionMoment } from '../../kit/question.ts';
import { trafficAt } from '../../story/only-log/traffic.ts';
import { isGapsRun } from './gaps-run.ts';
import { findStoredRow } from './stored-row.ts';
import { isUndisturbed, showsTraffic } from './traffic.ts';
import { latestUserWrite } from './user-write.ts';

/**
 * Opens the writer until the first node has stored the write, because the page stays there. Once the
 * records are sent, the captions speak of LSNs. The node that stores them first is opened next.
 */
function chooseStepPicture(step: WriteMoment): ClusterChoice {
  const { request: write, group, view, act, isStuck } = step;
  const followed = { follows: 'write', write, group } as const;
  const stageCount = write.stages.length;
  // While the reader drops the records just sent, the other messages must stay where they are.
  if (write.losses && write.steps.at(-1)?.kind !== 'sent')
    return { ...followed, show: ['axis', 'scls', 'head start'], copies: gossipArrows(step) };
  // After the user's own act, the caption is about all six nodes.
  if (stageCount === 3 && write.storedBy && !act && !isStuck && !hasLostWriter(write))
    return {
      ...followed,
      opened: { id: write.storedBy, step: 1, lastStep: 2 },
      hide: ['services'],
      show: ['head start'],
    };
  if (stageCount > 2) return { ...followed, show: ['axis', 'head start'] };
  const isInWriter = write.isAccepted && !write.reply && !hasLostWriter(write);
  const opened = isInWriter ? { id: view.endpoint.writer } : null;
  return { ...followed, opened, show: stageCount > 1 ? ['axis', 'head start'] : [] };
}

/** Adds each mark at the step whose caption explains it. */
function chooseUndisturbedPicture(step: WriteMoment, leadInIndex?: number): ClusterChoice {
  const { request: write, group } = step;
  const followed = { follows: 'write', write, group, show: ['head start'] } as const;
  const hide = ['count', 'durable line', 'services'] as const;
  switch (write.stages.length) {
    case 2:
      return leadInIndex === 1
        ? { write: null, hide: [...hide, 'logs', 'messages'] }
        : { ...followed, hide };
    case 3:
      return { ...chooseStepPicture(step), hide };
    case 5:
      return followed;
    default:
      return chooseStepPicture(step);
  }
}

function chooseWritePicture(moment: QuestionMoment): ClusterChoice {
  if (isGapsRun(moment.run))
    return { write: null, show: ['axis', 'all columns', 'scls', 'mtrs', 'vcl'] };
  if (moment.writeStep && isUndisturbed(moment))
    return chooseUndisturbedPicture(moment.writeStep, moment.leadInIndex);
  if (moment.writeStep) return chooseStepPicture(moment.writeStep);
  const row = findStoredRow(moment);
  if (row && moment.group.writesOk) {
    const opened = { id: row.host, page: row.page, row: row.key };
    return {
      follows: 'write',
      write: row.write,
      opened,
      hide: ['count', 'durable line', 'services'],
    };
  }
  if (latestUserWrite(moment) || moment.view.groups.length > 1) return {};
  // The logs would answer the prediction, and another session's write would be taken for the user's.
  const hide = moment.isPredicting ? (['logs', 'durable line', 'messages'] as const) : [];
  return { write: null, countsNodes: true, hide };
}

export const createRenderer: Question['createRenderer'] = (measure) => {
  const cluster = createQuestionRenderer(measure, chooseWritePicture);
  const traffic = rendererFor(createTrafficRenderer(measure), (moment) => ({
    ...trafficAt(moment),
    focus: 'aurora' as const,
    hidden: moment.writeStep?.request.stages.length === 2 ? null : ('aurora' as const),
  }));
  return switchingRenderer((moment) => (showsTraffic(moment) ? traffic : cluster));
};
