import { type ReactNode, useId } from 'react';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import {
  PROTOCOL_MUTATIONS,
  type ProtocolMutation,
} from '../../../sim/aurora/settings/mutation-list.ts';
import { formatList } from '../../../text/format.ts';
import { useDraftInput } from '../hooks/use-draft-input.ts';
import styles from './fields.module.css';
import type {
  AnySetting,
  ChoiceSetting,
  NumberSetting,
  ToggleSetting,
} from './setting-definitions.ts';

/** The edits in the settings dialog that have not been applied yet. */
export interface SettingsDraft {
  readonly config: ClusterConfig;
  /** The invalid inputs by setting ID: the text as typed, and the error message. */
  readonly problems: ReadonlyMap<string, { readonly text: string; readonly problem: string }>;
}

interface SettingFieldProps<S extends AnySetting> {
  readonly setting: S;
  readonly draft: SettingsDraft;
  /** The preset's configuration. A setting that differs from it also shows its default. */
  readonly preset: ClusterConfig;
  onChange(config: ClusterConfig): void;
  onText(setting: NumberSetting, text: string): void;
}

export function SettingField({ setting, ...props }: SettingFieldProps<AnySetting>) {
  switch (setting.kind) {
    case 'number':
      return <NumberField setting={setting} {...props} />;
    case 'toggle':
      return <ToggleField setting={setting} {...props} />;
    case 'choice':
      return <ChoiceField setting={setting} {...props} />;
  }
}

function NumberField({ setting, draft, preset, onText }: SettingFieldProps<NumberSetting>) {
  const id = useId();
  const invalid = draft.problems.get(setting.id);
  const defaultValue = setting.read(preset);
  const value = setting.read(draft.config);
  const inputProps = useDraftInput(invalid?.text ?? String(value), (text) => onText(setting, text));
  return (
    <div className={styles['field']}>
      <label htmlFor={id}>
        {setting.label}
        {setting.unit ? <span className={styles['unit']}> ({setting.unit})</span> : null}
      </label>
      <input
        id={id}
        data-switch={setting.id}
        inputMode="decimal"
        autoComplete="off"
        {...inputProps}
        aria-invalid={invalid !== undefined}
        aria-describedby={`${id}-says`}
      />
      <p id={`${id}-says`} className={styles['description']}>
        {invalid ? <strong>{invalid.problem} </strong> : null}
        {setting.description}
        {value === defaultValue && !invalid ? null : <em> Default: {defaultValue}.</em>}
      </p>
    </div>
  );
}

function ToggleField({ setting, draft, preset, onChange }: SettingFieldProps<ToggleSetting>) {
  const on = setting.read(draft.config);
  return (
    <OptionField
      label={setting.label}
      checked={on}
      onChange={(next) => onChange(setting.write(draft.config, next))}
    >
      {setting.description}
      {on === setting.read(preset) ? null : <em> Default: {on ? 'off' : 'on'}.</em>}
    </OptionField>
  );
}

function ChoiceField({ setting, draft, preset, onChange }: SettingFieldProps<ChoiceSetting>) {
  const id = useId();
  const selected = setting.read(draft.config);
  return (
    <fieldset className={styles['choice']} aria-describedby={`${id}-says`}>
      <legend>{setting.label}</legend>
      <p id={`${id}-says`} className={styles['description']}>
        {setting.description}
      </p>
      {setting.options.map(({ value, label, description }) => (
        <OptionField
          key={value}
          radioGroup={id}
          label={label}
          checked={value === selected}
          onChange={() => onChange(setting.write(draft.config, value))}
        >
          {description}
          {value === setting.read(preset) && value !== selected ? (
            <em> This is the default.</em>
          ) : null}
        </OptionField>
      ))}
    </fieldset>
  );
}

interface OptionFieldProps {
  readonly label: string;
  /** Makes the option a radio button in the group of this name. */
  readonly radioGroup?: string;
  readonly checked: boolean;
  readonly children: ReactNode;
  onChange(on: boolean): void;
}

function OptionField({ label, radioGroup, checked, children, onChange }: OptionFieldProps) {
  const id = useId();
  return (
    <div className={styles['option']}>
      <input
        id={id}
        type={radioGroup ? 'radio' : 'checkbox'}
        name={radioGroup}
        checked={checked}
        aria-describedby={`${id}-says`}
        onChange={({ target }) => onChange(target.checked)}
      />
      <label htmlFor={id}>{label}</label>
      <p id={`${id}-says`} className={styles['description']}>
        {children}
      </p>
    </div>
  );
}

type MutationOptionsProps = Pick<SettingFieldProps<AnySetting>, 'draft' | 'onChange'>;

const ALL_MUTATIONS: readonly ProtocolMutation[] = PROTOCOL_MUTATIONS;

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
