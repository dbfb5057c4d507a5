import { ChevronDown } from 'lucide-react';
import type { SqlSession } from '../../../app/store/app-store.ts';
import type { InstanceView } from '../../../sim/aurora/view/view.ts';
import { CLUSTER_ENDPOINT, RESTORED_INSTANCE_ID } from '../../../sim/aurora/volume/topology.ts';
import { nodeStatus } from '../../../status/components/nodes.ts';
import { nameInRole } from '../../../text/instance-name.ts';
import { useClusterView, usePage } from '../../kit/hooks/page.ts';
import { MenuChoice, MenuLabel } from '../../kit/menu/menu-items.tsx';
import styles from './sql-console.module.css';

/** Returns the instance that an endpoint names. The writer endpoint names none. */
export const chosenInstance = (endpoint: string): string | undefined =>
  endpoint === CLUSTER_ENDPOINT ? undefined : endpoint;

const instanceLabel = ({ id, role }: InstanceView): string => {
  if (role === 'replica') return nameInRole('replica', id);
  return `${id}, the ${role === 'zombie' ? 'old ' : ''}writer`;
};

function instanceText(instance: InstanceView): string {
  const { tone, label } = nodeStatus(instance);
  return `${instanceLabel(instance)}${tone === 'healthy' ? '' : ` (${label})`}`;
}

function useEndpoints(session: SqlSession) {
  const { store } = usePage();
  const view = useClusterView();
  const endpoints = [
    { id: CLUSTER_ENDPOINT, label: 'writer endpoint' },
    ...(view?.instances ?? []).map((each) => ({ id: each.id, label: instanceText(each) })),
    ...(view?.restored ? [{ id: RESTORED_INSTANCE_ID, label: 'restored volume' }] : []),
  ];
  return { endpoints, choose: (id: string) => store.getState().setEndpoint(session.id, id) };
}

/** Says where statements go. A short panel shows it only if that is not the writer endpoint. */
export function EndpointSelect({ session }: { readonly session: SqlSession }) {
  const { endpoints, choose } = useEndpoints(session);
  const isDefault = session.endpoint === CLUSTER_ENDPOINT;
  return (
    <label className={styles['endpoint']} data-default={isDefault || undefined}>
      <span className="visually-hidden">Send to</span>
      <select value={session.endpoint} onChange={({ target }) => choose(target.value)}>
        {endpoints.map(({ id, label }) => (
          <option key={id} value={id}>
            {label}
          </option>
        ))}
      </select>
      <ChevronDown aria-hidden="true" />
    </label>
  );
}

export function EndpointItems({ session }: { readonly session: SqlSession }) {
  const { endpoints, choose } = useEndpoints(session);
  return (
    <MenuChoice
      aria-label="Send to"
      options={endpoints}
      selected={session.endpoint}
      onChoose={choose}
    >
      <MenuLabel>Send to</MenuLabel>
    </MenuChoice>
  );
}
