import {
  PROTOCOL_MUTATIONS,
  type ProtocolMutation,
} from '../../../sim/aurora/settings/mutation-list.ts';
import { formatList } from '../../../text/format.ts';
import styles from './fields.module.css';
import type { SettingsDraft } from './fields.tsx';
import { OptionField } from './option-field.tsx';

interface MutationOptionsProps {
  readonly draft: SettingsDraft;
  onChange(config: SettingsDraft['config']): void;
}

const ALL_MUTATIONS: readonly ProtocolMutation[] = PROTOCOL_MUTATIONS;

/**
 * Checkboxes for protocol mutations: deliberate bugs that the invariant checker is expected to
 * detect.
 */
export function ProtocolMutationOptions({ draft, onChange }: MutationOptionsProps) {
  const { config } = draft;
  const set = (id: ProtocolMutation['id'], on: boolean): void => {
    const others = config.mutations.filter((each) => each !== id);
    onChange({ ...config, mutations: on ? [...others, id] : others });
  };
  return (
    <>
      <p className={styles['description']}>
        Each option introduces a deliberate protocol bug. The invariant checker watches the run and
        reports any invariant that is violated.
      </p>
      {ALL_MUTATIONS.map(({ id, title, says, caughtBy }) => (
        <OptionField
          key={id}
          label={title}
          checked={config.mutations.includes(id)}
          onChange={(on) => set(id, on)}
        >
          {says} Detected by invariant {formatList(caughtBy, 'disjunction')}.
        </OptionField>
      ))}
    </>
  );
}
