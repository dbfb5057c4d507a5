import { remedyButton } from '../../analysis/wording/remedy.ts';
import type { Diagnosis } from '../../status/cluster/condition.ts';
import { diagnose } from '../../status/cluster/diagnose.ts';
import { currentWriter } from '../../status/components/nodes.ts';
import { spellCount } from '../../text/format.ts';
import { conditionCaption } from '../captions/cluster/condition-caption.ts';
import type { QuestionCaption, QuestionMoment } from './question.ts';

type StatusMoment = Pick<QuestionMoment, 'view' | 'group' | 'inspect' | 'lostCommitCount'>;

export const diagnoseMoment = ({ view, inspect, lostCommitCount }: StatusMoment): Diagnosis =>
  inspect(({ network }) => diagnose(view, network, lostCommitCount));

/**
 * Returns a caption that explains what the cluster is waiting for, or null if the cluster is
 * healthy. Any question can use it.
 */
export function clusterStatusCaption(moment: StatusMoment): QuestionCaption | null {
  const [{ view }, diagnosis] = [moment, diagnoseMoment(moment)];
  const caption = conditionCaption({ view, diagnosis });
  if (!caption) return null;
  const { action, isAutomatic } = diagnosis.remedy;
  return {
    ...caption,
    isWaiting: isAutomatic,
    ...(action && { action: remedyButton(action, currentWriter(view)?.id) }),
  };
}

/**
 * Returns a caption that explains what the cluster is waiting for. If the cluster is healthy, the
 * caption says so and shows `idleDetail`.
 */
export function clusterCaption(moment: StatusMoment, idleDetail: string): QuestionCaption {
  const writer = currentWriter(moment.view)?.id;
  const writerName = writer === 'W' ? 'The writer' : writer;
  const headline = `${writerName} and all ${spellCount(moment.group.copies, 'storage node')} are up.`;
  return (
    clusterStatusCaption(moment) ?? {
      id: 'status.healthy',
      headline,
      detail: idleDetail,
      claim: { writer, canWrite: true, liveSegments: moment.group.copies },
      isWaiting: false,
    }
  );
}
