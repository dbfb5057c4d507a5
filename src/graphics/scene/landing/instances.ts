import type { ClusterView, InstanceView } from '../../../sim/aurora/view/view.ts';
import {
  currentWriter,
  findInstanceView,
  findPreferredInstance,
  findRecoveringInstance,
  isDownOrDestroyed,
} from '../../../status/components/nodes.ts';
import type { LandingMoment } from './landing-moment.ts';

type Moment = Pick<LandingMoment, 'view' | 'page'>;

/** Returns the instance that is recovering the volume, or else the current writer. */
export const volumeOwner = (view: ClusterView): InstanceView | undefined =>
  findRecoveringInstance(view) ?? currentWriter(view);

/** Returns the instance that the client is drawn with: the one reading the page, or the writer. */
export const clientInstance = ({ view, page }: Moment): InstanceView | undefined =>
  page ? findInstanceView(view, page.instance) : volumeOwner(view);

/** True for an instance that is being created as the writer, unless a live one will take its place. */
const isNewWriter = (view: ClusterView, { id, isNew }: InstanceView): boolean =>
  isNew === true && id === view.control.failover?.target && !findPreferredInstance(view);

/** Returns the instances drawn at full size, one per AZ at most. A new writer and the client's instance have priority. */
export function seatedInstances(moment: Moment): readonly InstanceView[] {
  const { instances } = moment.view;
  const successor = instances.find((each) => isNewWriter(moment.view, each));
  const byPriority = [successor, clientInstance(moment), volumeOwner(moment.view), ...instances];
  return moment.view.zones.flatMap(({ az }) => byPriority.find((each) => each?.az === az) ?? []);
}

export function instanceRole(view: ClusterView, instance: InstanceView) {
  const { id, role } = instance;
  if (id === volumeOwner(view)?.id) return 'Writer';
  if (id.startsWith('R')) return role === 'replica' ? 'Read replica' : 'Old writer';
  if (isNewWriter(view, instance)) return 'New writer';
  // A failover makes the old writer a replica at once, but it acts as one only after a restart.
  return role === 'replica' && !isDownOrDestroyed(instance) ? 'Read replica' : 'Old writer';
}
