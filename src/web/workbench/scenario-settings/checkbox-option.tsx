import { type ReactNode, useId } from 'react';
import styles from './fields.module.css';

interface CheckboxOptionProps {
  readonly label: string;
  readonly checked: boolean;
  /** The description shown below the label. */
  readonly children: ReactNode;
  onChange(on: boolean): void;
}

/** A checkbox with a label and a description. */
export function CheckboxOption({ label, checked, children, onChange }: CheckboxOptionProps) {
  const id = useId();
  return (
    <div className={styles['option']}>
      <input
        id={id}
        type="checkbox"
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
