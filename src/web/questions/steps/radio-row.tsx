import { useId } from 'react';
import styles from './radio-row.module.css';

interface RadioRowProps {
  readonly label: string;
  /** Names the group for screen readers, if the label does not say enough. */
  readonly description?: string;
  readonly options: readonly {
    readonly label: string;
    readonly isSelected: boolean;
    select(): void;
  }[];
}

/** A caption's choice among a few settings. */
export function RadioRow({ label, description = label, options }: RadioRowProps) {
  const name = useId();
  return (
    <fieldset className={styles['row']} aria-label={description}>
      <span aria-hidden>{label}</span>
      {options.map((option) => (
        <label key={option.label}>
          <input type="radio" name={name} checked={option.isSelected} onChange={option.select} />
          {option.label}
        </label>
      ))}
    </fieldset>
  );
}
