/**
 * Finds the background work that separates an act from its consequence, such as the creation of a
 * replica. Unlike a healing phase, a wait gives its caption up to any later act.
 */

import type { Act } from '../../../sim/aurora/intervention.ts';
import type { ClientView, ClusterView } from '../../../sim/aurora/view/view.ts';
import {
  findHostView,
  isActiveWriter,
  isComingOnline,
  isNodeReachable,
} from '../../../status/components/nodes.ts';
import { type RepairSettings, repairOutlook } from '../../../status/components/repair-outlook.ts';
import { isControlPlaneUp } from '../../../status/components/services.ts';
import type { SkipRequest } from '../../run/run-player.ts';

export type LongWait =
  | 'suspecting'
  | 'copying'
  | 'creating'
  | 'demoting'
  | 'redirecting'
  | 'finding writer'
  | 'patching'
  | 'scrubbing'
  | 'restoring'
  | 'simulating';

export interface WaitContext {
  readonly act: Act | undefined;
  readonly request: SkipRequest | null;
  readonly launching: readonly string[];
  readonly settings: RepairSettings;
  /** How long after a failover DNS may still name the old writer. */
  readonly staleDnsUs: number;
}

export const isRepairWait = (wait: LongWait | null): boolean =>
  wait === 'suspecting' || wait === 'copying';

/** A failure stays on screen until the user asks for its repair. */
function repairWait(view: ClusterView, { act, request, settings }: WaitContext): LongWait | null {
  if (request !== 'repair' && act?.op !== 'replace') return null;
  const { copying, waiting } = repairOutlook(view, settings);
  if (copying.length > 0) return 'copying';
  return request === 'repair' && waiting.length > 0 ? 'suspecting' : null;
}

export const newInstances = ({ instances, control }: ClusterView, { launching }: WaitContext) =>
  instances.filter(
    (each) =>
      isComingOnline(each) &&
      !each.isolated &&
      (each.isNew ||
        control.launching?.includes(each.id) ||
        (each.role === 'replica' && launching.includes(each.id))),
  );

export const findReplacedWriter = ({ instances }: ClusterView) =>
  instances.find(
    ({ role, state, isolated }) =>
      !isolated && (state === 'fenced' || (role === 'zombie' && state === 'open')),
  );

const findDamagedNode = (view: ClusterView) =>
  view.groups
    .flatMap(({ segments }) => segments.filter(({ damage }) => damage.length > 0))
    .map(({ host }) => findHostView(view, host))
    .find((node) => node && isNodeReachable(node));

const isDnsStale = ({ endpoint, timeUs }: ClusterView, staleDnsUs: number): boolean =>
  endpoint.moving || (endpoint.sinceUs > 0 && timeUs < endpoint.sinceUs + staleDnsUs);

/** True if the user's statement is addressed to an instance that is no longer the writer. */
export const isFindingWriter = (client: ClientView, view: ClusterView): boolean =>
  client.kind === 'console' &&
  client.waitingSinceUs !== null &&
  client.endpoint === client.writer &&
  client.writer !== view.endpoint.writer;

/** The control plane resolves the endpoint, so without it, time does not end the wait. */
const statementWait = (view: ClusterView): LongWait | null =>
  isControlPlaneUp(view) && view.clients.some((client) => isFindingWriter(client, view))
    ? 'finding writer'
    : null;

function backgroundWait(view: ClusterView, context: WaitContext): LongWait | null {
  const { act, staleDnsUs } = context;
  const { control, restored, application } = view;
  if (application && staleDnsUs > 0 && isDnsStale(view, staleDnsUs)) return 'redirecting';
  if (isControlPlaneUp(view) && findReplacedWriter(view)) return 'demoting';
  if (isControlPlaneUp(view) && control.patching.length > 0 && act?.op === 'patch')
    return 'patching';
  if (act?.op === 'corrupt' && findDamagedNode(view)) return 'scrubbing';
  if (restored && restored.state !== 'open') return 'restoring';
  return newInstances(view, context).length > 0 ? 'creating' : null;
}

export function longWait(view: ClusterView, context: WaitContext): LongWait | null {
  // A skip during an outage could pass the repair that ends it.
  const hasWriter = view.instances.some(isActiveWriter);
  const isWriting = hasWriter && view.groups.every(({ writesOk }) => writesOk);
  const { act } = context;
  // A launch of a few seconds is much shorter than the wait for a repair. Attaching takes a writer.
  const isQuickLaunch =
    act?.op === 'add-instance' &&
    act.launchUs &&
    newInstances(view, context).some(({ isNew }) => isNew || hasWriter);
  return (
    repairWait(view, context) ??
    (isWriting ? (backgroundWait(view, context) ?? statementWait(view)) : null) ??
    (isQuickLaunch ? 'creating' : null) ??
    (view.simulated ? 'simulating' : null)
  );
}
