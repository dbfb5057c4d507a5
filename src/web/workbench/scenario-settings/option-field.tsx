import { type ReactNode, useId } from 'react';
import styles from './fields.module.css';

interface OptionFieldProps {
  readonly label: string;
  /** Makes the option a radio button in the group of this name. */
  readonly radioGroup?: string;
  readonly checked: boolean;
  /** The description shown below the label. */
  readonly children: ReactNode;
  onChange(on: boolean): void;
}

/** A checkbox or radio button with a label and a description. */
export function OptionField({ label, radioGroup, checked, children, onChange }: OptionFieldProps) {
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
