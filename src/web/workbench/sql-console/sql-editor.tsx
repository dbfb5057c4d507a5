import { ChevronDown } from 'lucide-react';
import type { SqlSession } from '../../../app/store/app-store.ts';
import type { InstanceView } from '../../../sim/aurora/view/view.ts';
import { nodeStatus } from '../../../status/components/nodes.ts';
import { Button } from '../../kit/button.tsx';
import { useClusterView, usePage } from '../../kit/hooks/page.ts';
import { useCommandState } from '../../kit/hooks/use-command-state.ts';
import { SqlForm } from '../../screen/sql-form.tsx';
import { LoadOptionsMenu } from './load-menu.tsx';
import styles from './sql-console.module.css';

const EXAMPLE = 'SELECT * FROM orders\nWHERE id = 1010';

export function SqlEditor({ session }: { readonly session: SqlSession }) {
  const { store } = usePage();
  const write = useCommandState('write');
  const load = useCommandState('workload');
  return (
    <SqlForm
      className={styles['editor']}
      session={session}
      value={session.draft}
      onChange={(text) => store.getState().setDraft(session.id, text)}
      example={EXAMPLE}
      isMultiline
      toolbar={
        <div className={styles['toolbar']}>
          <EndpointSelect session={session} />
          <LoadOptionsMenu />
        </div>
      }
    >
      <div className={styles['send']}>
        <Button kind="primary" isSubmit>
          Run
        </Button>
        <Button
          shortcut={write.keys}
          title={write.disabledReason ?? write.title}
          aria-disabled={write.disabledReason !== undefined}
          onClick={write.run}
        >
          Write
        </Button>
        <Button
          shortcut={load.keys}
          title={load.title}
          aria-pressed={load.isPressed}
          onClick={load.run}
        >
          Steady load
        </Button>
      </div>
    </SqlForm>
  );
}

const instanceLabel = ({ id, role }: InstanceView): string => {
  if (role === 'replica') return `replica ${id}`;
  return `${id}, the ${role === 'zombie' ? 'old ' : ''}writer`;
};

function instanceText(instance: InstanceView): string {
  const { tone, label } = nodeStatus(instance);
  return `${instanceLabel(instance)}${tone === 'healthy' ? '' : ` (${label})`}`;
}

function EndpointSelect({ session }: { readonly session: SqlSession }) {
  const { store } = usePage();
  const view = useClusterView();
  return (
    <label className={styles['endpoint']}>
      <span className="visually-hidden">Send to</span>
      <select
        value={session.endpoint}
        onChange={({ target }) => store.getState().setEndpoint(session.id, target.value)}
      >
        <option value="cluster">writer endpoint</option>
        {(view?.instances ?? []).map((instance) => (
          <option key={instance.id} value={instance.id}>
            {instanceText(instance)}
          </option>
        ))}
        {view?.restored ? <option value="restored">restored volume</option> : null}
      </select>
      <ChevronDown aria-hidden="true" />
    </label>
  );
}
