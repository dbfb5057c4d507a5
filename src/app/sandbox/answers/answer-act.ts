/**
 * Says what has come of an act. Each answer is a pure function of the act, the cluster now and the
 * cluster before it, so a link or a seek gives the same words as playback.
 */

import type {
  ActTable,
  CommandOp,
  CrashOp,
  MessageFaultOp,
  PartitionOp,
  SlowdownOp,
} from '../../../scenario/acts/act-families.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { isInstanceId } from '../../../sim/aurora/volume/topology.ts';
import { findInstanceView } from '../../../status/components/nodes.ts';
import { isControlPlaneUp } from '../../../status/components/services.ts';
import {
  type Answer,
  type Answerers,
  type AnswerFacts,
  CONTROL_PLANE_PART,
  unchanged,
} from './answer.ts';
import { INSTANCE_ANSWERS } from './instance-answers.ts';
import { NETWORK_ANSWERS } from './network-answers.ts';
import { POWER_ANSWERS } from './power-answers.ts';
import { REQUEST_ANSWERS } from './request-answers.ts';
import { VOLUME_ANSWERS } from './volume-answers.ts';

const ANSWERS: Answerers = {
  ...POWER_ANSWERS,
  ...NETWORK_ANSWERS,
  ...INSTANCE_ANSWERS,
  ...VOLUME_ANSWERS,
  ...REQUEST_ANSWERS,
};

const NEEDS_CONTROL_PLANE: ActTable<
  boolean,
  CommandOp | CrashOp | PartitionOp | SlowdownOp | MessageFaultOp | 'control' | 'corrupt'
> = {
  promote: true,
  'add-instance': true,
  'remove-instance': true,
  'set-tier': true,
  replace: true,
  'extended-loss': true,
  grow: true,
};

const needsControlPlane = (act: Act): boolean =>
  act.op === 'patch' ? !isInstanceId(act.target) : NEEDS_CONTROL_PLANE[act.op] === true;

export function answerAct(act: Act, facts: AnswerFacts): Answer {
  if (needsControlPlane(act) && !isControlPlaneUp(facts.before()))
    return unchanged(
      'the control plane is down',
      'Only the control plane can do this. Restart it, and try again.',
      CONTROL_PLANE_PART,
      { isControlPlaneUp: false },
    );
  const target = ('target' in act && act.op !== 'remove-instance' && act.target) || '';
  if (isInstanceId(target) && !findInstanceView(facts.view, target))
    return unchanged('there is no such instance', `${target} is not in this cluster.`, 'client', {
      absent: [target],
    });
  // TypeScript cannot tell that the function was looked up by this act's own `op`.
  return ANSWERS[act.op](act as never, facts);
}
