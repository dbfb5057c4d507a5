/** The part is about storage nodes, so what the reader does to an instance is answered in an extra step. */
import { isDownOrDestroyed } from '../../../status/components/nodes.ts';
import { REOPENED } from '../../captions/library/failover.ts';
import { pastInterventions } from '../../kit/observations.ts';
import { pauseConditionForAct } from '../../kit/outcome.ts';
import type { CaptionText, QuestionMoment } from '../../kit/question.ts';
import { RATE_US } from './actions.ts';
import { hasRecoveredSince } from './progress.ts';

export const reopened = (writer: string): CaptionText => ({
  ...REOPENED.caption({ writer, isRestart: writer === 'W' }),
  claim: { writer },
  detail: 'The storage nodes keep the data, so an instance can fail too.',
});

/** Answers a replica's kill or restart, if playback has paused without other news. */
function replicaNews(moment: QuestionMoment, writer: string): CaptionText | null {
  const { view, position } = moment;
  const { act, at } = pastInterventions(moment).at(-1) ?? {};
  if (!at || (act?.op !== 'crash' && act?.op !== 'restore')) return null;
  const { target } = act;
  const replica = view.instances.find(({ id }) => id === target && id !== writer);
  if (!replica) return null;
  if (position.timeUs - at.timeUs !== pauseConditionForAct(view, act, RATE_US).timeoutUs)
    return null;
  const isDown = isDownOrDestroyed(replica);
  return {
    id: isDown ? 'failures.replica-down' : 'failures.replica-back',
    claim: isDown ? { down: [target] } : { notDown: [target] },
    headline: `${target} is ${isDown ? 'down' : 'back'}, which changes nothing for writes.`,
    detail: 'A read replica only caches pages. The quorum counts storage nodes.',
    subject: { parts: [`machine:${target}`], label: 'not in the quorum', phrase: 'A read replica' },
  };
}

export const instanceNews = (moment: QuestionMoment, writer: string): CaptionText | null =>
  hasRecoveredSince(moment, moment.position.timeUs)
    ? reopened(writer)
    : replicaNews(moment, writer);
