import { useId } from 'react';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import { useTyping } from '../hooks/use-typing.ts';
import styles from './fields.module.css';
import { Option } from './option.tsx';
import type { AnySwitch, ChoiceSwitch, NumberSwitch, ToggleSwitch } from './switches.ts';

/** What a dialog is about to apply. */
export interface SettingsDraft {
  readonly config: ClusterConfig;
  /** Texts that mean no number, as they were typed, and what they should be. */
  readonly problems: ReadonlyMap<string, { readonly text: string; readonly problem: string }>;
}

interface SettingFieldProps<S extends AnySwitch> {
  readonly one: S;
  readonly draft: SettingsDraft;
  /** The configuration of the preset: what is different from it is marked. */
  readonly preset: ClusterConfig;
  onWrite(config: ClusterConfig): void;
  onText(one: NumberSwitch, text: string): void;
}

/** One setting with its sentence. */
export function SettingField({ one, ...props }: SettingFieldProps<AnySwitch>) {
  switch (one.kind) {
    case 'number':
      return <NumberField one={one} {...props} />;
    case 'toggle':
      return <ToggleField one={one} {...props} />;
    case 'choice':
      return <ChoiceField one={one} {...props} />;
  }
}

const shown = (value: number): string => String(value);

function NumberField({ one, draft, preset, onText }: SettingFieldProps<NumberSwitch>) {
  const id = useId();
  const wrong = draft.problems.get(one.id);
  const was = one.read(preset);
  const value = one.read(draft.config);
  const typing = useTyping(wrong?.text ?? shown(value), (text) => onText(one, text));
  return (
    <div className={styles['field']}>
      <label htmlFor={id}>
        {one.label}
        {one.unit ? <span className={styles['unit']}> ({one.unit})</span> : null}
      </label>
      <input
        id={id}
        data-switch={one.id}
        inputMode="decimal"
        autoComplete="off"
        {...typing}
        aria-invalid={wrong !== undefined}
        aria-describedby={`${id}-says`}
      />
      <p id={`${id}-says`} className={styles['says']}>
        {wrong ? <strong>{wrong.problem} </strong> : null}
        {one.description}
        {value === was && !wrong ? null : <em> Default: {shown(was)}.</em>}
      </p>
    </div>
  );
}

function ToggleField({ one, draft, preset, onWrite }: SettingFieldProps<ToggleSwitch>) {
  const on = one.read(draft.config);
  return (
    <Option label={one.label} on={on} onChange={(next) => onWrite(one.write(draft.config, next))}>
      {one.description}
      {on === one.read(preset) ? null : <em> Default: {on ? 'off' : 'on'}.</em>}
    </Option>
  );
}

function ChoiceField({ one, draft, preset, onWrite }: SettingFieldProps<ChoiceSwitch>) {
  const id = useId();
  const selected = one.read(draft.config);
  return (
    <fieldset className={styles['choice']} aria-describedby={`${id}-says`}>
      <legend>{one.label}</legend>
      <p id={`${id}-says`} className={styles['says']}>
        {one.description}
      </p>
      {one.options.map(({ value, label, description }) => (
        <div key={value} className={styles['option']}>
          <input
            id={`${id}-${value}`}
            type="radio"
            name={id}
            checked={value === selected}
            aria-describedby={`${id}-${value}-says`}
            onChange={() => onWrite(one.write(draft.config, value))}
          />
          <label htmlFor={`${id}-${value}`}>{label}</label>
          <p id={`${id}-${value}-says`} className={styles['says']}>
            {description}
            {value === one.read(preset) && value !== selected ? (
              <em> This is the default.</em>
            ) : null}
          </p>
        </div>
      ))}
    </fieldset>
  );
}
