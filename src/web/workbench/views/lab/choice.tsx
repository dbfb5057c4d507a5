import { Setting } from '../frame/panel.tsx';

interface ChoiceFieldProps<T extends string | number> {
  readonly label: string;
  readonly value: T;
  /** A link may bring another value: that is shown as well. */
  readonly options: readonly T[];
  formatOption(value: T): string;
  onChoose(value: T): void;
}

/** A setting with a few values, each in words. */
export function ChoiceField<T extends string | number>(props: ChoiceFieldProps<T>) {
  const { label, value, options, formatOption, onChoose } = props;
  const shown = options.includes(value) ? options : [...options, value];
  return (
    <Setting name={label}>
      <select
        value={value}
        onChange={({ target }) => {
          const selected = shown.find((each) => String(each) === target.value);
          if (selected !== undefined) onChoose(selected);
        }}
      >
        {shown.map((each) => (
          <option key={each} value={each}>
            {formatOption(each)}
          </option>
        ))}
      </select>
    </Setting>
  );
}
