/**
 * Published links open this question on a run whose logs have gaps. The lesson on the VDL explains
 * such logs.
 */
import type { Run } from '../../../scenario/run.ts';
import { isNodeReachable } from '../../../status/components/nodes.ts';
import type { QuestionCaption, QuestionMoment } from '../../kit/question.ts';

export const isGapsRun = ({ scenario }: Run): boolean => scenario.id === 'lossy-write';

export const gapsCaption = ({
  view: { volume, instances },
}: QuestionMoment): QuestionCaption | null =>
  instances.every(isNodeReachable)
    ? {
        id: 'write.gaps',
        claim: { showsText: [`VDL ${volume.vdl}`] },
        headline: `The VCL is ${volume.vcl}, and the VDL is ${volume.vdl}.`,
        detail:
          'In this run, the network lost some redo records. The writer recomputes both points whenever an ack reports a higher SCL.',
        action: { label: 'How much is durable?', opensLesson: 'vdl' },
      }
    : null;
